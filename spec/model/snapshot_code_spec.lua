-- A snapshot never changes a command's result, whatever code stored it.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local CARD = [[
local m = require "moontide"
local rates = require "lib.rates"
local function points(event) return rates.points(event.payload.cents) * m.config.factor * %s end
return {
  m.event_type "Bought" { revision = 1, upcast = { [0] = function(p) p.cents = p.cents * %s end } },
  m.event_type "Other" { revision = 1, upcast = { [0] = function(p) p.n = %s end } },
  m.aggregate "card" { snapshot = { every = 1 }, initial = function() return { points = %s } end,
    commands = { look = function() assert(%s) return m.event "Seen" end },
    apply = { Bought = function(card, event) card.points = card.points + points(event) end, Seen = function() end } },
}]]

dialect.each(function(database)
  describe("a snapshot", function()
    local app

    local function deploy(code)
      app:configure(("app = { factor = %d, greeting = %q }"):format(code.setting or 1, code.greeting or "hello"))
      app:write("handlers/lib/rates.lua",
        ("return { points = function(cents) return cents * %d end, fee = %d }"):format(code.module or 1, code.fee or 1))
      app:write("handlers/card.lua", CARD:format(code.helper or 1, code.upcast or 1, code.other or 1, code.initial or 0,
        code.command or "true"))
    end

    -- Returns the points, and whether a snapshot was used.
    local function state()
      local shown = app:json("state", "card", "C")
      return { shown.state.points, type(shown.snapshot) == "number" }
    end

    before_each(function()
      app = application.new { database = database }
      deploy {}
      app:ok("append", { stdin = ('{"aggregate_type":"card","aggregate_id":"C","type":"Bought","revision":0,'
        .. '"payload":{"cents":5}}\n'):rep(2) })
      app:ok("command", "card", "C", "look")
      assert.same({ 10, true }, state())
    end)

    after_each(function() app:close() end)

    for _, part in ipairs { "helper", "module", "setting", "upcast", "initial" } do
      it("is replaced after a change of the " .. part, function()
        local points = part == "initial" and 13 or 30
        deploy { [part] = 3 }
        assert.same({ points, false }, state())
        app:ok("command", "card", "C", "look")
        assert.same({ points, true }, state())
        deploy {}
        assert.same({ 10, false }, state())
      end)
    end

    it("is kept after changes that its state does not depend on", function()
      deploy { command = "1", fee = 2, greeting = "welcome", other = 2 }
      assert.same({ 10, true }, state())
    end)

    it("is kept with a warning, also by later commands, if some of its events are gone", function()
      app.db:execute "DELETE FROM EVENT_STORE WHERE sequence_no = 0"
      deploy { module = 3 }
      for _ = 1, 2 do
        assert.matches("may be out of date: other code .* stored it", app:expect(0, "command", "card", "C", "look").err)
        assert.same({ 10, true }, state())
      end
    end)

    it("without a digest is ignored, and replaced by the next one", function()
      -- The next snapshot has the same unique key.
      app.db:execute [[UPDATE AGGREGATE_SNAPSHOTS SET code_digest = NULL, sequence_no = 2, payload = '{"points":7}']]
      assert.same({ 10, false }, state())
      app:ok("command", "card", "C", "look")
      assert.same({ { 10, true }, 1 }, { state(), app:count "AGGREGATE_SNAPSHOTS" })
    end)

    it("without a digest still stands in for deleted events", function()
      app.db:execute "UPDATE AGGREGATE_SNAPSHOTS SET code_digest = NULL"
      app.db:execute "DELETE FROM EVENT_STORE WHERE sequence_no = 0"
      assert.same({ 10, true }, state())
    end)
  end)
end)
