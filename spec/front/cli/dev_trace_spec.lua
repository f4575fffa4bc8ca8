-- `moontide dev` prints only committed changes, and errors before advice.
-- Tags: #wide #asan
local application = require("spec.support.application").continuing
local dialect = require "spec.support.dialect"
local start = require "spec.support.dev"

local SCRIPT = [[
local moontide = require "moontide"
return {
  moontide.projection "counts" { fields = { n = moontide.types.integer() }, on_error = "dead_letter_key", %s
    on = {
      ["thing.Happened"] = function(state, event) state.n = event.payload.n end,
      Paid = function(state) state.paid = 1 + 1 end } },
  moontide.listener "acts" { start = "beginning", tables = "a.sql", on = { ["thing.Happened"] = function(_, ctx)
    ctx:try(function() ctx:emit("Undone", {}) error "no" end)
    ctx:emit("Done", {})
  end } },
}
]]

dialect.each(function(database)
  describe("moontide dev", function()
    local app

    local function run(options, events)
      app:write("handlers/a.lua", SCRIPT:format(options))
      app:write("a.sql", "CREATE TABLE IF NOT EXISTS seen (a INTEGER);")
      app:write("seed", application.ndjson(events))
      return start(app, "--database", app.db.url, "--seed", "seed")
    end

    before_each(function() app = application.new { database = database } end)
    after_each(function() app:close() end)

    for name, options in pairs { ["a batch"] = "", ["one message"] = 'topic = true, changes = "every",' } do
      it("prints no change that was undone with " .. name, function()
        local dev = run(options, { {}, { type = "Paid" }, { aggregate_id = "A-2", payload = '{"n":7}' } })
        dev:await "projection counts A-2: n = 7"
        dev:await "emitted Done"
        for n = 1, 3 do
          app:append { { aggregate_id = "A-2", payload = ('{"n":%d}'):format(n) } }
          dev:await("projection counts A-2: n = " .. n)
        end
        dev:stop()
        assert.not_matches("projection counts A%-1", dev.host:out())
        assert.not_matches("Undone", dev.host:out())
      end)
    end

    it("prints an error before any advice", function()
      local dev = run("", { { payload = '{"n":1}' }, { type = "Paid" } })
      assert.matches("arithmetic.*production would",
        dev:save(function() dev:replace("handlers/a.lua", "+ 1", "+ nil") end))
      assert.matches("error: .*production would", dev:save(function()
        dev:replace("handlers/a.lua", "+ nil", "+ 2")
        dev:replace("a.sql", ");", ";")
      end, "waiting for the next save"))
      dev:stop()
    end)
  end)
end)
