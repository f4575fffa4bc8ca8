-- An update of tzdata changes the offset of a schedule's zone before the schedule has fired.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"

local DEPLOYED, DAY = 1606435200, 86400 -- Friday, 2020-11-27

dialect.each(function(database)
  for _, case in ipairs {
    { cron = "0 9 1 * *", rules = "GMT-1", fires = "2020-12-01T08:00" },
    { cron = "0 9 1 * *", rules = "GMT+1", fires = "2020-12-01T10:00" },
    { cron = "0 9 25-27 11 *", rules = "GMT-1", fires = "2020-11-27T08:00" },
    { cron = "0 9 * * wed-fri", rules = "GMT-1", fires = "2020-11-27T08:00" },
  } do
    it(("the schedule %q fires only at the nearest time under the rules %s"):format(case.cron, case.rules), function()
      local app = application.new { database = database, handlers = { ["due.lua"] = ([[
        return require("moontide").schedule "due" { cron = %q, zone = "Town", emit = "Due", missed = "all" }]])
        :format(case.cron) } }
      finally(function() app:close() end)
      local function run(rules, time)
        app:write("zones/Town", process.read_file("/usr/share/zoneinfo/Etc/" .. rules))
        app:configure(("clock_offset = %d"):format(time - os.time()))
        app:ok("run", "--until-idle", { env = { TZDIR = app:file "zones" } })
      end
      run("GMT", DEPLOYED)
      run(case.rules, DEPLOYED + 3600)
      assert.equal(0, app:count "EVENT_CAPTURE_RECORDS")
      run(case.rules, DEPLOYED + 5 * DAY)
      local events = app:events("--topic", "event-capture", { env = { TZDIR = app:file "zones" } })
      assert.same({ 1, case.fires }, { #events, events[1].occurred_at:sub(1, 16) })
    end)
  end
end)
