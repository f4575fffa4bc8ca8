-- Consumers that read every event type do not depend on the files of typed events.
local application = require("spec.support.application").continuing
local dialect = require "spec.support.dialect"

local READERS = [[
local moontide = require "moontide"
local function count(state) state.n = (state.n or 0) + 1 end
return {
  moontide.projection "firsts" { key = moontide.by_first "who", on = { ["thing.Happened"] = count } },
  moontide.projection "everything" { on = { ["*"] = count } },
  moontide.saga "follows" { id = moontide.by_first "who", start = "beginning", starts = { "thing.Happened" },
    on = { ["thing.Happened"] = function() end } },
}
]]
local JOB = [[
local moontide = require "moontide"
return {
  moontide.event_type "Asked" { store = "typed", fields = { a = moontide.types.text() } },
  moontide.listener "works" { delivery = "deferred", on = { Asked = function() print(%d) end } },
}
]]
local TYPE = 'return require("moontide").event_type "Opened" { revision = 1, upcast = { [0] = { rename = %s } } }'

dialect.each(function(database)
  describe("a consumer that reads every event type", function()
    local app

    before_each(function()
      app = application.new { database = database }
      app:write("handlers/readers.lua", READERS)
      app:write("handlers/type.lua", TYPE:format '{ a = "b" }')
      app:write("handlers/job.lua", JOB:format(0))
      app:append { { payload = '{"who":"ann"}' } }
      app:ok("run", "--until-idle")
    end)

    after_each(function() app:close() end)

    local function names_none(text)
      for _, name in ipairs { "firsts", "everything", "follows" } do assert.not_matches(name, text) end
    end

    local function notes() return table.concat(application.json.decode(app:ok("status", "--json")).notes, "\n") end

    it("is not changed by the edit of a job", function()
      for number = 1, 2 do
        app:write("handlers/job.lua", JOB:format(number))
        names_none(app:ok "plan")
        names_none(notes())
        app:ok("run", "--until-idle")
        names_none(notes())
      end
    end)

    it("is changed by an upcast step, and a later edit of a job does not hide that", function()
      app:write("handlers/type.lua", TYPE:format '{ a = "c" }')
      app:write("handlers/job.lua", JOB:format(1))
      assert.matches("'firsts' has changed", app:ok "plan")
      app:ok("run", "--until-idle")
      app:write("handlers/job.lua", JOB:format(2))
      assert.matches("'firsts' has data derived by older code", notes())
      app:ok("run", "--until-idle")
      assert.matches("'firsts' has data derived by older code", notes())
    end)
  end)
end)
