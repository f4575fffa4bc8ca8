-- Tags: #wide
local dialect = require "spec.support.dialect"
local order_saga = require "spec.support.order_saga"

dialect.each(function(database)
  describe("repairing a saga", function()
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

    --- Returns the delivered message and its delivered replacement.
    local function replace()
      order:sent()
      local former = order.last
      order:call("retry", { fresh = true, force = true })
      assert.equal(former.type, order:sent())
      assert.equal(former.correlation_id, order.last.correlation_id)
      assert.is_not.equal(former.id, order.last.id)
      return former, order.last
    end

    local function failure()
      rig:run()
      return rig:value "SELECT failure_reason AS value FROM SAGA_DEADLINES WHERE name = 'moontide:repair'"
    end

    it("withdraws an undelivered message, and builds it again from its event", function()
      order:deploy { version = 2 }
      order:call("retry", { fresh = true })
      assert.equal("Pay", order:sent())
      assert.same({ order = "O", n = 7, version = 2 }, order.last.payload)
      order:give("NoPay", order.last)
      assert.equal("pay REPLACED, pay FAILED", order:states())
      assert.equal("cancelled", order:call("show").outcome)
    end)

    it("needs force if the message may have been delivered", function()
      order:call("retry", { fresh = true })
      rig:query "UPDATE OUTBOX SET attempts = 1"
      assert.matches("use %-%-force", failure())
      refused("may have been delivered", "retry", { fresh = true })
      rig:query "UPDATE OUTBOX SET status = 'published'"
      order:call "retry"
      assert.is_nil(failure())
      refused("may have been delivered", "retry", { fresh = true })
    end)

    it("changes nothing if the message cannot be built", function()
      order:deploy { n = "error 'still wrong'" }
      local before = order:call("show").steps
      order:call("retry", { fresh = true })
      assert.matches("still wrong", failure())
      assert.same(before, order:call("show").steps)
      assert.same({ { status = "pending" } }, rig:query "SELECT status FROM OUTBOX")
    end)

    it("finds the event after resends without the outbox, and never hides its loss", function()
      order:give "Paid"
      order:give("Held", nil, 9)
      for _ = 1, 2 do
        rig:query "DELETE FROM OUTBOX"
        rig.host:advance "2h"
        rig:run()
      end
      assert.equal(9, select(2, replace()).payload.n)
      rig:query "DELETE FROM EVENT_STORE WHERE event_type = 'Held'"
      order:call("retry", { fresh = true, force = true })
      assert.matches("cannot be read again", failure())
      order:deploy { n = 3 }
      order:call("retry", { fresh = true, force = true })
      assert.same({ "Ship", 3 }, { order:sent(), order.last.payload.n })
    end)

    for start, n in pairs { Placed = 4, ["read-model.Changed"] = 5 } do
      it(("finds the event %s among several sources"):format(start), function()
        rig:close()
        order = order_saga(database, { start = start, source = '{ "read-model:seen", "event-capture" }', more = [[
          moontide.projection "seen" { topic = true, on = { Begun = function() return { order = "O", n = 5 } end } },
          moontide.listener "relay" { start = "beginning",
            on = { Begun = function(e, ctx) ctx:emit("Placed", e.payload) end } }]] })
        rig = order.rig
        order:give("Begun", nil, 4)
        assert.equal(n, select(2, replace()).payload.n)
      end)
    end

    it("accepts the former id, reports a second success, and undoes both if the saga fails", function()
      local former, fresh = replace()
      order:give("Paid", former, 1)
      order:give("Paid", former, 1)
      assert.equal("Hold", order:sent())
      assert.is_not.matches("twice", rig:log())
      order:give("Paid", fresh, 2)
      order:give("Paid", fresh, 2)
      assert.matches("step 'pay' of saga 'O' succeeded twice", rig:log())
      assert.same({ "", 1 }, { order:sent(), order:call("show").data.Paid })
      for _, reply in ipairs { "NoHold", "VoidDone", "VoidDone" } do order:give(reply) end
      assert.same({ "Void Void", "compensated" }, { order:sent(), order:call("show").outcome })
    end)

    it("awaits the new message if the former one is declined", function()
      local former, fresh = replace()
      order:give("NoPay", former)
      assert.matches("declined later", order:call("show").steps[1].failure_reason)
      order:give("Paid", fresh)
      assert.equal("Hold", order:sent())
    end)

    it("replaces a compensation, whose former id confirms only its own round", function()
      rig.host:advance "2h"
      local former, fresh = replace()
      assert.is_nil(fresh.payload.n)
      order:give "Paid"
      order:give("VoidDone", former)
      order:give("VoidDone", former)
      assert.equal("pay REPLACED, pay COMPENSATED, pay COMPENSATING", order:states())
    end)

    it("drops a repair that a reply has overtaken", function()
      order:call("confirm", { step = "pay", payload = '{"n":5}' })
      order:give("Paid", nil, 1)
      assert.is_nil(failure())
      assert.equal("pay SUCCEEDED, hold SENT", order:states())
    end)

    it("confirms with a payload of the newest revision, ahead of a timeout that is due", function()
      order:deploy { more = [[moontide.event_type "Paid" { revision = 1,
        upcast = { [0] = function(payload) return { order = payload.order, n = -1 } end } }]] }
      rig.host:advance "2h"
      order:call("confirm", { step = "pay", payload = '{"n":5}' })
      assert.equal("Pay Hold", order:sent())
      assert.same({ 5, 5 }, { order.last.payload.n, order:call("show").data.Paid })
    end)
  end)
end)
