-- Active sagas whose steps a later script reorders, or surrounds with new steps.
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local STEPS = {
  payment = [[{ name = "payment", to = "log", command = "payment.Authorize", timeout = "10m",
    succeeds = "payment.Authorized", fails = "payment.Declined",
    compensate = { command = "payment.Void", succeeds = "payment.Voided" } }]],
  stock = [[{ name = "stock", to = "log", command = "stock.Reserve", timeout = "5m",
    succeeds = "stock.Reserved", fails = "stock.Unavailable",
    compensate = { command = "stock.Release", succeeds = "stock.Released", timeout = "2m" } }]],
  fraud = [[{ name = "fraud", to = "log", command = "fraud.Check", timeout = "10m",
    succeeds = "fraud.Checked", fails = "fraud.Found", compensate = false }]],
}

local function order(...)
  local list = {}
  for i, name in ipairs { ... } do list[i] = STEPS[name] end
  return [[return { moontide.publisher "log" { to = "stdout:" },
    moontide.saga "order" { id = moontide.by "order", starts = { "order.Placed" },
      steps = { ]] .. table.concat(list, ",") .. [[ },
      on_end = function(saga, outcome, ctx) ctx:emit("order." .. outcome, { order = saga.id }) end } }]]
end

dialect.each(function(database)
  describe("an active saga whose declared steps change", function()
    local rig

    local function start(...) rig = kit.start(database, order(...)) end

    after_each(function() rig:close() end)

    local function declare(...)
      rig:script(order(...))
      rig:reopen()
    end

    local function tell(...)
      for _, event_type in ipairs { ... } do
        rig:append("O-1", event_type, { order = "O-1" })
        rig:run()
        assert.same({}, rig:undelivered())
      end
    end

    local function sent()
      local types = {}
      for i, message in ipairs(rig.host:published()) do types[i] = message.type end
      table.sort(types)
      return table.concat(types, " ")
    end

    local function steps()
      local list = {}
      for i, row in ipairs(rig:query "SELECT * FROM SAGA_STEPS ORDER BY step_name, round") do
        list[i] = ("%s %d %s"):format(row.step_name, tonumber(row.round), row.state)
      end
      return list
    end

    it("sends no command twice when the steps are reordered", function()
      start("payment", "stock")
      tell("order.Placed", "payment.Authorized")
      declare("stock", "payment", "fraud")
      tell "stock.Reserved"
      assert.equal("fraud.Check payment.Authorize stock.Reserve", sent())
      tell "fraud.Checked"
      assert.same({ "fraud 1 SUCCEEDED", "payment 1 SUCCEEDED", "stock 1 SUCCEEDED" }, steps())
      assert.equal(1, #rig.host:emitted "order.Completed")
    end)

    it("compensates the completed steps when they are reordered", function()
      start("payment", "stock")
      tell("order.Placed", "payment.Authorized")
      declare("stock", "payment")
      tell("stock.Unavailable", "payment.Voided")
      assert.same({ "payment 1 COMPENSATED", "stock 1 FAILED" }, steps())
      assert.equal(1, #rig.host:emitted "order.Cancelled")
    end)

    it("runs new steps after its current one, but not those before it", function()
      start "payment"
      tell "order.Placed"
      declare("stock", "payment", "fraud")
      tell("payment.Authorized", "fraud.Found", "payment.Voided")
      assert.same({ "fraud 1 FAILED", "payment 1 COMPENSATED" }, steps())
      assert.equal(1, #rig.host:emitted "order.Cancelled")
    end)

    local function skipping()
      return table.concat(rig.host:call("status").problems):match "1 active saga, for example 'O%-1', would skip"
    end

    it("waits instead of skipping a moved step, until the order is restored", function()
      start("stock", "payment")
      tell "order.Placed"
      rig:script(order("payment", "stock"))
      assert.equal(3, rig.app:moontide("plan").code)
      rig:reopen()
      rig:append("O-1", "stock.Reserved", { order = "O-1" })
      rig:run()
      rig.host:advance "1h"
      for _, type in ipairs { "order.Placed", "payment.Authorized", "stock.Reserved" } do
        rig:append("O-2", type, { order = "O-2" })
      end
      rig:run()
      assert.equal("payment.Authorize stock.Reserve stock.Reserve", sent())
      assert.equal(1, #rig.host:emitted "order.Completed")
      assert.truthy(skipping())
      declare("stock", "payment")
      rig.host:advance "2h"
      rig:run()
      tell "payment.Authorized"
      assert.equal(2, #rig.host:emitted "order.Completed")
      assert.is_nil(skipping())
    end)

    it("does not skip a moved step when an operator confirms, but can still fail", function()
      start("stock", "payment")
      tell "order.Placed"
      declare("payment", "stock")
      rig.host:call("sagas.confirm", { type = "order", id = "O-1", step = "stock" })
      rig:run()
      assert.same({ "stock 1 SENT" }, steps())
      tell "stock.Unavailable"
      assert.same({ "stock 1 FAILED" }, steps())
    end)

    it("does not skip a moved step after a fresh retry", function()
      start("stock", "payment")
      tell "order.Placed"
      declare("payment", "stock")
      rig.host:call("sagas.retry", { type = "order", id = "O-1", fresh = true, force = true })
      rig:run()
      rig:append("O-1", "stock.Reserved", { order = "O-1" })
      rig:run()
      assert.equal("stock 2 SENT", steps()[2])
    end)

    it("can be cancelled at a moved step, and compensates a late success", function()
      start("stock", "payment")
      tell "order.Placed"
      declare("payment", "stock")
      rig.host:call("sagas.cancel", { type = "order", id = "O-1" })
      rig:run()
      tell("stock.Reserved", "stock.Released", "stock.Released")
      assert.equal(1, #rig.host:emitted "order.Cancelled")
    end)

    for held, hold in pairs {
      success = function() rig:append("O-1", "stock.Reserved", { order = "O-1" }) end,
      confirmation = function() rig.host:call("sagas.confirm", { type = "order", id = "O-1", step = "stock" }) end,
    } do
      it(("can be cancelled while its %s waits at a moved step"):format(held), function()
        start("stock", "payment")
        tell "order.Placed"
        declare("payment", "stock")
        hold()
        for _ = 1, 10 do -- the wait between attempts must not grow
          rig.host:advance "10s"
          rig:run()
        end
        assert.matches("moontide sagas cancel order ID", table.concat(rig.host:call("status").problems))
        rig.host:call("sagas.cancel", { type = "order", id = "O-1" })
        rig.host:advance "10s"
        rig:run()
        tell "stock.Released"
        assert.equal("stock.Release stock.Reserve", sent())
        assert.equal(1, #rig.host:emitted "order.Cancelled")
        assert.is_nil(skipping())
      end)
    end

    it("finds a moved step in the manifest of 0.5.0", function()
      start("stock", "payment")
      tell "order.Placed"
      rig:query "DELETE FROM MOONTIDE_STATE WHERE state_key = 'step-order'"
      declare("payment", "stock")
      assert.truthy(skipping())
    end)

    it("handles a late success once, although the earlier steps are no longer declared", function()
      start("payment", "stock")
      tell("order.Placed", "payment.Authorized")
      rig.host:advance "5m"
      rig:run()
      tell("stock.Released", "payment.Voided")
      declare "stock"
      tell("stock.Reserved", "stock.Reserved")
      assert.same({ "payment 1 COMPENSATED", "stock 1 COMPENSATED", "stock 2 COMPENSATING" }, steps())
      tell("stock.Released", "stock.Reserved", "stock.Released")
      assert.same({ "payment 1 COMPENSATED", "stock 1 COMPENSATED", "stock 2 COMPENSATED" }, steps())
      assert.equal("payment.Authorize payment.Void stock.Release stock.Release stock.Reserve", sent())
      assert.equal(1, #rig.host:emitted "order.Cancelled")
    end)
  end)
end)
