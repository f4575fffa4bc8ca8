-- Tags: #wide
local dialect = require "spec.support.dialect"
local order_saga = require "spec.support.order_saga"

dialect.each(function(database)
  describe("cancelling a saga", function()
    local order, rig

    before_each(function()
      order = order_saga(database)
      rig = order.rig
      order:give("Placed", nil, 7)
    end)
    after_each(function() rig:close() end)

    local function refused(pattern, ...)
      local done, problem = pcall(order.call, order, ...)
      assert.is_false(done)
      assert.matches(pattern, tostring(problem))
    end

    it("compensates once however often it is asked, and again after a late success", function()
      order:give "Paid"
      order:give("Stop", nil, 1)
      order:give("Stop", nil, 2)
      assert.equal(0, order:call("cancel").changed)
      assert.equal("Pay Hold Free", order:sent())
      order:give "FreeDone"
      order:give "VoidDone"
      order:give "Stop"
      order:give "Held"
      assert.equal("Void Free", order:sent())
      local shown = order:call "show"
      assert.same({ "compensated", 1, "cancelled by Stop" },
        { shown.outcome, shown.data.Stop, shown.steps[2].failure_reason })
      assert.same({}, rig.host:emitted "Refused")
      assert.matches("cancelled by:? Stop", (rig.app:ok "check"))
    end)

    it("follows an operator's order, which survives later orders", function()
      assert.equal(1, order:call("cancel").changed)
      assert.equal(0, order:call("cancel").changed)
      -- Hiding the mark lets the orders in, as a concurrent command would.
      rig:query "UPDATE SAGA_STEPS SET cancel_requested = 0"
      order:call("retry", { fresh = true })
      order:call("confirm", { step = "pay" })
      rig:query "UPDATE SAGA_STEPS SET cancel_requested = 1"
      rig:run()
      assert.equal("pay COMPENSATING", order:states())
      assert.equal("Pay Void", order:sent())
    end)

    it("forgets the failure of an order that is given again", function()
      order:call "cancel"
      rig:query [[UPDATE SAGA_DEADLINES SET status = 'DEAD_LETTER', next_retry_at = NULL, failure_reason = 'error: no',
        failure_class = 'error', stack_trace = 'a.lua:1' WHERE name = 'moontide:cancel']]
      order:call "cancel"
      assert.same({ { status = "PENDING" } }, rig:query [[SELECT status, failure_reason, failure_class, stack_trace
        FROM SAGA_DEADLINES WHERE name = 'moontide:cancel']])
    end)

    it("refuses other orders only while the cancellation is pending", function()
      order:call "cancel"
      refused("has a pending cancellation", "retry")
      refused("has a pending cancellation", "retry", { fresh = true })
      refused("has a pending cancellation", "confirm", { step = "pay" })
      assert.equal(1, rig.host:call("sagas.retry-many", { all = true }).skipped)
      rig:run()
      assert.is_true(order:call("retry").compensation)
    end)

    it("gets no advice to skip the step when an order has failed", function()
      local function problems()
        rig:query "UPDATE SAGA_DEADLINES SET status = 'DEAD_LETTER' WHERE name <> 'moontide:step'"
        return (rig.app:ok "status")
      end
      order:call("retry", { fresh = true })
      assert.matches("`confirm --payload` replaces the request", problems(), 1, true)
      order:call "cancel"
      assert.matches("`cancel` repeats the request", problems(), 1, true)
    end)

    it("does not report its reason as a rejection of the compensation", function()
      order:give "Stop"
      rig.host:advance "3h"
      rig:run()
      assert.matches("1 compensation has no reply", (rig.app:ok "status"))
    end)

    it("never sends the pivot after an operator's order was accepted", function()
      order:give "Paid"
      order:call "cancel"
      order:give "Held"
      order:give "Held"
      assert.equal("Pay Hold Free", order:sent())
      assert.equal("pay SUCCEEDED, hold COMPENSATING", order:states())
    end)

    it("is refused from the pivot on, and tells the script", function()
      order:give "Paid"
      order:give "Held"
      refused("has reached its pivot", "cancel")
      order:give "Stop"
      assert.matches("saga 'O' refused the cancellation by Stop: it has reached its pivot", rig:log())
      order:give "Shipped"
      refused("has completed", "cancel")
      order:give "Stop"
      assert.equal(2, #rig.host:emitted "Refused")
      assert.equal("Pay Hold Ship", order:sent())
      assert.is_nil(order:call("show").data.Stop)
    end)

    it("is refused by the host if the operator has no scripts", function()
      order:give "Paid"
      order:give "Held"
      rig:query "UPDATE MOONTIDE_RELEASES SET bundle = NULL"
      rig:script "error 'broken'"
      assert.matches("continuing without scripts", rig.app:expect(0, "sagas", "cancel", "order", "O").err)
      rig.host:advance "1m"
      assert.equal("Pay Hold Ship", order:sent())
      assert.same({ by = "operator" }, rig.host:emitted("Refused")[1].payload)
    end)
  end)
end)
