local dialect = require "spec.support.dialect"
local order_saga = require "spec.support.order_saga"

dialect.each(function(database)
  describe("a published command that may have run", function()
    local order, rig

    before_each(function()
      order = order_saga(database)
      rig = order.rig
      order:give("Placed", nil, 7)
    end)
    after_each(function() rig:close() end)

    local function replace()
      order:sent()
      local former = order.last
      order:call("retry", { fresh = true, force = true })
      order:sent()
      return former, order.last
    end

    local function replace_pivot()
      order:give "Paid"
      order:give "Held"
      return replace()
    end

    local function problems()
      local list = {}
      for i, row in ipairs(rig:query [[SELECT problem FROM MOONTIDE_SAGA_ROUNDS
          WHERE problem IS NOT NULL AND resolved_at IS NULL]]) do list[i] = row.problem end
      return table.concat(list, " ")
    end

    local function refused(pattern, args)
      local done, problem = pcall(order.call, order, "confirm", args)
      assert.is_false(done)
      assert.matches(pattern, tostring(problem))
    end

    it("is compensated when its replacement fails", function()
      order:deploy { n = "ctx.call_id" }
      local former, fresh = replace()
      order:give("NoPay", fresh)
      assert.equal("Void", order:sent())
      assert.equal(former.id, order.last.payload.n)
      order:give("VoidDone", order.last)
      assert.equal("pay REPLACED, pay FAILED, pay COMPENSATED", order:states())
      assert.equal("compensated", order:call("show").outcome)
    end)

    it("is not compensated after its own failure", function()
      local former, fresh = replace()
      order:give("NoPay", former)
      order:give("NoPay", fresh)
      assert.same({ "", "cancelled" }, { order:sent(), order:call("show").outcome })
    end)

    it("is compensated as a spare only if a relay has sent it", function()
      for relayed, voids in pairs { [true] = 2, [false] = 1 } do
        rig:close()
        order = order_saga(database)
        rig = order.rig
        order:give "Placed"
        order:sent()
        local former = order.last
        order:call("retry", { fresh = true, force = true })
        rig:run()
        if relayed then order:sent() end
        order:give("Paid", former)
        order:give "NoHold"
        for _ = 1, 3 do order:give "VoidDone" end
        assert.equal(voids, rig:value "SELECT count(*) AS value FROM OUTBOX WHERE event_type = 'Void'")
      end
    end)

    it("raises nothing if it was replaced before the upgrade", function()
      local _, fresh = replace_pivot()
      rig:query "DELETE FROM MOONTIDE_SAGA_ROUNDS"
      order:give("NoShip", fresh)
      assert.equal("", problems())
    end)

    it("is a problem after a second success, until the saga compensates it", function()
      local former, fresh = replace()
      order:give("Paid", fresh)
      order:give("Paid", former)
      assert.equal("second_success", problems())
      order:give "NoHold"
      for _ = 1, 2 do order:give "VoidDone" end
      assert.same({ "", "compensated" }, { problems(), order:call("show").outcome })
    end)

    for reply, problem in pairs { NoShip = "", Shipped = "late_pivot" } do
      it("is a problem as the pivot of a failed saga, until " .. reply, function()
        local former, fresh = replace_pivot()
        order:give("NoShip", fresh)
        assert.equal("unknown_pivot", problems())
        order:give(reply, former)
        assert.equal(problem, problems())
      end)
    end

    it("is a problem if the pivot succeeds after its failure", function()
      for _, reply in ipairs { "Paid", "Held", "NoShip", "Shipped" } do order:give(reply) end
      assert.equal("late_pivot", problems())
    end)

    it("is not confirmed in place of its compensation", function()
      rig.host:advance "2h"
      rig:run()
      refused("add %-%-compensation", { step = "pay", payload = "{}" })
      refused("no longer awaits the step's command", { step = "pay", command = true })
      refused("either", { step = "pay", command = true, compensation = true })
      order:call("confirm", { step = "pay", payload = "{}", compensation = true })
      rig:run()
      assert.equal("pay COMPENSATED", order:states())
    end)

    for name, metadata in pairs { ["no"] = {}, ["its own"] = { correlation_id = "other", ['"é\\'] = { 1 } } } do
      it("shares its correlation id with the compensation after a cancellation with " .. name .. " id", function()
        order:sent()
        local command = order.last
        rig:append("O", "Stop", { order = "O" }, { metadata = next(metadata) and metadata or nil })
        assert.equal("Void", order:sent())
        assert.equal(command.correlation_id, order.last.correlation_id)
      end)
    end
  end)
end)
