-- Cron expressions and their due times.
local application = require "spec.support.application"
local cron = require "moontide.cron"
local dialect = require "spec.support.dialect"
local moontide = require "moontide"
local zones = require "moontide.date_zone"

local date = moontide.date
local CRONITER = "build/cache/croniter"

-- The next due times in UTC, as MM-DD HH:MM.
local function due(text, zone, from, count)
  local parsed, time, list = assert(cron.parse(text)), date.to_unix(from), {}
  for index = 1, count do
    time = cron.next(parsed, time, assert(zones.find(zone)))
    list[index] = date.from_unix(time):sub(6, 16):gsub("T", " ")
  end
  return table.concat(list, ", ")
end

dialect.only("sqlite", function(database)
  describe("a cron expression", function()
    it("fires a fixed time once in a skipped or repeated hour", function()
      local spring, autumn = "2026-03-28T12:00:00Z", "2026-10-24T12:00:00Z"
      assert.equal("03-29 01:00, 03-30 00:30", due("30 2 * * *", "Europe/Oslo", spring, 2))
      assert.equal("03-29 01:00, 03-29 01:30, 03-30 00:00", due("0,30 2,3 * * *", "Europe/Oslo", spring, 3))
      assert.equal("10-25 00:30, 10-26 01:30", due("30 2 * * *", "Europe/Oslo", autumn, 2))
      assert.equal("10-26 01:30", due("30 2 * * *", "Europe/Oslo", "2026-10-25T01:10:00Z", 1))
      assert.equal("10-03 15:30, 10-04 15:15", due("15 2 * * *", "Australia/Lord_Howe", "2026-10-03T00:00:00Z", 2))
      -- Samoa skipped 30 December 2011.
      assert.equal("12-30 10:00, 12-30 22:00", due("0 12 * * *", "Pacific/Apia", "2011-12-30T00:00:00Z", 2))
    end)

    it("follows elapsed time if it is an interval", function()
      assert.equal("10-25 00:30, 10-25 01:30, 10-25 02:30", due("30 * * * *", "Europe/Oslo", "2026-10-25T00:00:00Z", 3))
      assert.equal("03-29 00:30, 03-29 01:30", due("30 * * * *", "Europe/Oslo", "2026-03-29T00:00:00Z", 2))
      assert.equal("03-30 00:00", due("*/20 2 * * *", "Europe/Oslo", "2026-03-29T00:00:00Z", 1))
    end)

    it("gets a warning if Vixie cron would select other days", function()
      local script = 'local moontide = require "moontide"\nreturn { '
        .. 'moontide.event_type "Due" { store = "typed", fields = {} }'
      for _, text in ipairs { "0 6 1-7 * */7", "0 6 */2 * 1", "0 6 1-31/2 * 1", "0 6 */2 * *", "0 6 ? * */2" } do
        script = script .. (',\nmoontide.schedule "%s" { cron = "%s", emit = "Due" }'):format(#script, text)
      end
      local app = application.new { database = database, handlers = { ["spec.lua"] = script .. " }" } }
      finally(function() app:close() end)
      local warned = {}
      for i, warning in ipairs(app:json("check").warnings) do warned[i] = warning:match 'cron is "(.-)".*Vixie' end
      assert.same({ "0 6 1-7 * */7", "0 6 */2 * 1" }, warned)
      assert.equal("03-01 06:00, 03-02 06:00", due("0 6 1-7 * */7", "UTC", "2026-03-01T00:00:00Z", 2))
    end)

    it("selects days by number, weekday or place in the month", function()
      for text, times in pairs {
        ["0 0 L * ?"] = "01-31 00:00, 02-28 00:00",
        ["0 0 13 * fri"] = "01-02 00:00, 01-09 00:00, 01-13 00:00",
        ["0 0 * * 5L,MON#2"] = "01-12 00:00, 01-30 00:00",
        ["0 0 * * sat-sun"] = "01-03 00:00, 01-04 00:00, 01-10 00:00",
        [" 5/30  0 1 jul *"] = "07-01 00:05, 07-01 00:35",
        ["0 0 * 2 1#5"] = "02-29 00:00",
      } do
        assert.equal(times, due(text, "UTC", "2026-01-01T00:00:00Z", select(2, times:gsub(":", ""))), text)
      end
    end)

    it("is refused with a reason", function()
      for text, reason in pairs {
        ["* * * * * *"] = "five fields", ["60 * * * *"] = "from 0 to 59", ["*/90 * * * *"] = "use `every`",
        ["*/0 * * * *"] = "a step", ["0 22-2 * * *"] = "must ascend", ["0 0 30 2 *"] = "none of its months",
        ["1, * * * *"] = 'minute ""', ["0 0 * * fry"] = "names like mon",
      } do
        assert.matches(reason, select(2, cron.parse(text)))
      end
    end)

    -- The cases above define the times around a change of the clocks, where croniter has other rules.
    it("has the same due times as croniter #slow", function()
      -- The jobs of other builds share the folder.
      local python = assert(io.popen((([[mkdir -p @ && flock @ sh -c 'test -d @/lib/python3*/site-packages/croniter ||
        { python3 -m venv @ && @/bin/pip install --quiet croniter==8.0.1; }' >&2 &&
        @/bin/python spec/support/cron_cases.py]]):gsub("@", CRONITER))))
      local count = 0
      for line in python:lines() do
        local case = moontide.json.decode(line)
        local parsed, offset, time = assert(cron.parse(case.cron)), assert(zones.find(case.zone)), case.start
        for _, expected in ipairs(case.times) do
          local found = cron.next(parsed, time, offset)
          local first = math.min(found, expected)
          if offset(first - 7200) == offset(first + 7200) then
            if found ~= expected then assert.equal(date.from_unix(expected), date.from_unix(found), line) end
            count = count + 1
          end
          time = expected
        end
      end
      python:close()
      assert.is_true(count > 30000)
    end)
  end)
end)
