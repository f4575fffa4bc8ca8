local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"
local moontide = require "moontide"

-- Until the stream is opened, `take` and the compensation of `pay` are rejected with the reason of the start event.
local SCRIPT = [[
local function refuse(state, args) return not state.open and moontide.reject(args.reason) or {} end
local function reason(saga) return { reason = saga.state.reason } end
return {
  moontide.publisher "out" { to = "stdout:" },
  moontide.aggregate "spec.thing" { commands = { refuse = refuse },
    apply = { Opened = function(s) s.open = true end } },
  moontide.saga "take" { id = moontide.by "id", starts = { "Wanted" },
    on = { Wanted = function(saga, event) saga.state.reason = event.payload.reason end },
    steps = { { name = "take", aggregate = "spec.thing", command = "refuse", message = reason, pivot = true } } },
  moontide.saga "pay" { id = moontide.by "id", starts = { "Placed" }, restart = true,
    on = { Placed = function(saga, event) saga.state.reason = event.payload.reason end },
    steps = { { name = "pay", to = "out", command = "Pay", succeeds = "Paid", fails = "Declined", timeout = "1h",
      compensate = { aggregate = "spec.thing", command = "refuse", message = reason } } } },
}]]
local ACTION = "[operator: confirm 2026-05-04T10:00:00Z] tea"
local LONGEST = ("😀"):rep(1000)

dialect.each(function(database)
  describe("the reason of a saga's step", function()
    local rig

    before_each(function() rig = kit.start(database, SCRIPT) end)
    after_each(function() rig:close() end)

    local function give(event_type, id, reason)
      rig.host:append("order", id, { moontide.event(event_type, { id = id, reason = reason }) })
      rig.host:run { failures = true }
    end
    local function wait()
      rig.host:advance "2h"
      rig:run()
    end
    local function step(name, id) return rig.host:call("sagas.show", { type = name, id = id }).steps[1] end

    it("is the whole rejection, also if that resembles a mark of the host", function()
      for i, reason in ipairs { ACTION, "[operator: ] tea", "[operator: ", "tea; declined later",
        "tea;\\ declined later;\\\\ declined later", "cancellation requested", LONGEST } do
        give("Wanted", "o" .. i, reason)
        local row = step("take", "o" .. i)
        assert.same({ "FAILED", reason }, { row.state, row.failure_reason, row.operator })
      end
    end)

    it("is all that its column holds", function()
      give("Wanted", "o", ACTION .. "; declined later")
      assert.same({ { failure_reason = ACTION .. "; declined later", declined_late = 0 } },
        rig.host:query "SELECT failure_reason, declined_late, operator_json FROM SAGA_STEPS")
    end)

    it("does not count as the reply that a restart awaits", function()
      give("Placed", "o", "tea; declined later")
      wait()
      rig:append("o", "Opened", {})
      wait()
      assert.equal("COMPENSATED", step("pay", "o").state)
      give("Placed", "o", "again")
      assert.matches("^restart: ", rig.host:undelivered()[1].reason)
    end)

    it("keeps a late failure and an operator's action beside the longest rejection", function()
      give("Placed", "o", LONGEST)
      wait()
      give("Declined", "o")
      assert.same({}, rig.host:undelivered())
      assert.equal(LONGEST .. "; declined later", step("pay", "o").failure_reason)
      rig.host:call("sagas.retry", { type = "pay", id = "o" })
      rig:run()
      local row = step("pay", "o")
      assert.same({ 1, "retry" }, { #row.operator, row.operator[1].action })
      assert.equal(LONGEST .. "; declined later", row.failure_reason)
    end)
  end)
end)
