local call_saga = require "spec.support.call_saga"
local dialect = require "spec.support.dialect"

dialect.each(function(database)
  describe("a saga step with a call", function()
    local order, rig

    local function start(parts)
      order = call_saga(database, parts)
      rig = order.rig
    end

    before_each(function() start() end)
    after_each(function() rig:close() end)

    local function pause(listener) rig.host:call("jobs.pause", { listener = listener }) end
    local function resume(listener)
      rig.host:call("jobs.resume", { listener = listener })
      rig:run()
    end
    local function unfinished()
      return rig:value "SELECT count(*) AS value FROM MOONTIDE_JOBS WHERE status <> 'done'"
    end

    local function refused(pattern, ...)
      local done, problem = pcall(order.call, order, ...)
      assert.is_false(done)
      assert.matches(pattern, tostring(problem))
    end

    --- Makes the job look as if another worker were running it.
    local function claim_elsewhere()
      local expiry = database:moment "2999-01-01T00:00:00.000000Z"
      rig:query(("UPDATE MOONTIDE_JOBS SET status = 'running', due_at = '%s' WHERE status <> 'done'"):format(expiry))
    end

    it("runs the calls in order, under their message ids, and keeps the results", function()
      order:give "Placed"
      local shown = order:call "show"
      assert.equal("pay ship mail", order:paths())
      assert.equal("completed", shown.outcome)
      assert.same({ pay = { id = "pay1" } }, order.requests[2].json.results)
      assert.same({ pay = { id = "pay1" }, ship = { id = "ship2" }, mail = { id = "mail3" } }, shown.data.results)
      for i, request in ipairs(order.requests) do
        assert.equal(shown.steps[i].command_id, request.key)
        assert.is_nil(request.json.undoes)
        assert.same({ true, request.path .. i }, { shown.steps[i].may_have_run, shown.steps[i].result.id })
      end
      assert.same({}, shown.deadlines)
      assert.equal(0, unfinished())
      assert.equal(0, rig:value "SELECT count(message_json) AS value FROM MOONTIDE_SAGA_ROUNDS")
    end)

    it("compensates under another key, with the id and the result of the call", function()
      order:answer("ship", 402)
      order:give "Placed"
      local steps, refund = order:call("show").steps, order.requests[3]
      assert.equal("pay COMPENSATED, ship FAILED", order:states())
      assert.equal("no ship", steps[2].failure_reason)
      assert.same({ steps[1].compensation_id, steps[1].command_id, "pay1" },
        { refund.key, refund.json.undoes, refund.json.results.pay.id })
      assert.equal("", order:problems())
    end)

    it("does not compensate a call whose only attempt was rejected", function()
      order:answer("pay", 402)
      order:give "Placed"
      assert.same({ "pay FAILED", "pay", "cancelled" }, { order:states(), order:paths(), order:call("show").outcome })
    end)

    for _, first in ipairs { 504, 202 } do
      it("compensates a rejected call after an attempt that ended with status " .. first, function()
        order:answer("pay", first, 402)
        order:give "Placed"
        order:wait "2m"
        assert.same({ "pay COMPENSATED", "pay pay refund" }, { order:states(), order:paths() })
        assert.equal(order.requests[1].key, order.requests[2].key)
        assert.equal("no pay", order:call("show").steps[1].failure_reason)
      end)
    end

    it("reports a rejected pivot after an error, but not after a snooze", function()
      for first, problems in pairs { [504] = "ship unknown_pivot", [202] = "" } do
        rig:close()
        start()
        order:answer("ship", first, 402)
        order:give "Placed"
        order:wait "2m"
        assert.same({ "pay COMPENSATED, ship FAILED", problems }, { order:states(), order:problems() })
      end
    end)

    it("reports a replaced pivot that has snoozed, because the service was still working on it", function()
      order:answer("ship", 202, 402)
      order:give "Placed"
      order:order("retry", { fresh = true, force = true })
      assert.same({ "pay COMPENSATED, ship REPLACED, ship FAILED", "ship unknown_pivot" },
        { order:states(), order:problems() })
    end)

    it("withdraws a call that no worker has claimed", function()
      for _, stop in ipairs { function() order:wait "61m" end, function() order:give "Stop" end } do
        rig:close()
        start()
        pause "order:pay"
        order:give "Placed"
        stop()
        resume "order:pay"
        assert.same({ "pay TIMED_OUT", "", 0 }, { order:states(), order:paths(), unfinished() })
        local shown = order:call "show"
        assert.same({ "Cancelled", false }, { shown.data.outcome, shown.steps[1].may_have_run })
      end
    end)

    it("starts no attempt while its saga has yet to take a timeout or an operator's cancellation", function()
      for _, stop in ipairs { function() rig.host:advance "61m" end, function() order:call "cancel" end } do
        rig:close()
        start()
        pause "order:pay"
        order:give "Placed"
        rig.host:pause "order"
        stop()
        resume "order:pay"
        order:wait "5s"
        rig.host:resume "order"
        rig:run()
        assert.same({ "pay TIMED_OUT", "", 0 }, { order:states(), order:paths(), unfinished() })
      end
    end)

    it("takes a stored outcome for an operator's retry, after the next step has failed", function()
      order:deploy { version = "saga.results.pay and error(moontide.permanent 'bug')" }
      order:give "Placed"
      assert.equal("pay SENT", order:states())
      order:deploy {}
      order:order "retry"
      assert.same({ "pay ship mail", "completed" }, { order:paths(), order:call("show").outcome })
      assert.equal(0, rig.host:call("jobs.retry", { status = "done", all = true }).changed)
    end)

    it("compensates a call whose attempt was refunded", function()
      order:answer("pay", 202)
      order:give "Placed"
      assert.equal(0, rig:value "SELECT attempts AS value FROM MOONTIDE_JOBS")
      order:order "cancel"
      order:wait "1d"
      assert.same({ "pay COMPENSATED", "pay refund", 0 }, { order:states(), order:paths(), unfinished() })
      assert.is_nil(order.requests[2].json.results.pay)
    end)

    it("holds the compensation while an attempt is running", function()
      order:answer("pay", 504)
      order:give "Placed"
      claim_elsewhere()
      order:wait "61m"
      order:order "retry"
      order:wait "2h"
      assert.same({ "pay COMPENSATING", "pay" }, { order:states(), order:paths() })
      assert.equal(0, rig.host:call("jobs.delete", { status = "running", all = true }).changed)
      rig:query "UPDATE MOONTIDE_JOBS SET status = 'delayed'"
      order:wait "2s"
      assert.same({ "pay COMPENSATED", "pay refund", 0 }, { order:states(), order:paths(), unfinished() })
    end)

    it("lets a stored outcome win over the timeout", function()
      order:answer("pay", 504, 200)
      order:give "Placed"
      rig.host:pause "order"
      order:wait "2m"
      order:wait "2h"
      rig:query "DELETE FROM SAGA_DEADLINES WHERE name = 'moontide:call'"
      rig.host:resume "order"
      rig:run()
      assert.same({ "pay pay ship mail", "completed" }, { order:paths(), order:call("show").outcome })
    end)

    it("compensates once, with its result, a call whose outcome a cancellation has overtaken", function()
      order:answer("pay", 504, 200)
      order:give "Placed"
      rig.host:pause "order"
      order:give "Stop"
      order:wait "2m"
      rig.host:resume "order"
      rig:run()
      assert.same({ "pay COMPENSATED", "pay pay refund" }, { order:states(), order:paths() })
      assert.equal("pay2", order.requests[3].json.results.pay.id)
    end)

    it("compensates again for a result that follows the compensation", function()
      order:answer("pay", 504)
      order:give "Placed"
      order:order "cancel"
      local pay = order:call("show").steps[1]
      rig:query(([[UPDATE MOONTIDE_SAGA_ROUNDS SET state = 'answered', outcome = 'success', result_json = '"late"'
        WHERE message_id = '%s']]):format(pay.command_id))
      rig:query(([[INSERT INTO SAGA_DEADLINES (id, saga_type, saga_id, name, instance_id, due_at, next_retry_at,
        partition_no) SELECT id, saga_type, saga_id, 'moontide:call', instance_id, sent_at, sent_at, 0
        FROM SAGA_STEPS]]))
      rig:run()
      assert.same({ "pay COMPENSATED, pay COMPENSATED", "pay refund refund" }, { order:states(), order:paths() })
      assert.same({ "late", pay.command_id }, { order.requests[3].json.results.pay, order.requests[3].json.undoes })
      assert.is_not.equal(order.requests[2].key, order.requests[3].key)
    end)

    it("never gives up a pivot, and keeps one job through resends and deletions", function()
      order:answer("ship", 500)
      order:give "Placed"
      for _ = 1, 6 do order:wait "61m" end
      assert.equal("pay SUCCEEDED, ship OVERDUE", order:states())
      assert.equal(0, rig.host:call("jobs.delete", { status = "pending", all = true }).changed)
      assert.equal(1, unfinished())
      rig:query "DELETE FROM MOONTIDE_JOBS"
      order:answer("ship", 200)
      order:wait "1d"
      assert.equal("pay" .. (" ship"):rep(8) .. " mail", order:paths())
      for i = 3, 9 do assert.equal(order.requests[2].key, order.requests[i].key) end
    end)

    it("runs a waiting job at once for an operator's retry", function()
      order:answer("pay", 500, 200)
      order:give "Placed"
      order:order "retry"
      assert.equal("pay pay ship mail", order:paths())
    end)

    it("retries a rejected step after the pivot, and a rejected compensation", function()
      order:answer("mail", 402, 402, 200)
      order:give "Placed"
      assert.equal("no mail", order:call("show").steps[3].failure_reason)
      order:wait "2s"
      order:wait "30s"
      assert.same({ "pay SUCCEEDED, ship SUCCEEDED, mail OVERDUE", "pay ship mail mail" },
        { order:states(), order:paths() })
      order:wait "1m"
      assert.equal("completed", order:call("show").outcome)

      rig:close()
      start()
      order:answer("ship", 402)
      order:answer("refund", 402, 402, 402, 200)
      order:give "Placed"
      for _ = 1, 2 do order:wait "10m" end
      assert.equal("pay STUCK, ship FAILED", order:states())
      order:wait "10m"
      assert.equal("pay COMPENSATED, ship FAILED", order:states())
      assert.equal(order.requests[3].key, order.requests[6].key)
    end)

    it("needs force to replace a call that may have run, and then compensates both", function()
      order:answer("pay", 504, 402)
      order:give "Placed"
      refused("use %-%-force", "retry", { fresh = true })
      order:deploy { version = 2 }
      order:order("retry", { fresh = true, force = true })
      order:wait "1h"
      assert.same({ "pay REPLACED, pay FAILED, pay COMPENSATED", "pay pay refund" }, { order:states(), order:paths() })
      assert.same({ 2, order.requests[1].key }, { order.requests[2].json.version, order.requests[3].json.undoes })
      assert.equal("compensated", order:call("show").outcome)
    end)

    it("compensates a replacement once if its result meets a cancellation", function()
      order:answer("pay", 504, 200)
      order:give "Placed"
      pause "order:pay"
      order:order("retry", { fresh = true, force = true })
      rig.host:pause "order"
      order:give "Stop"
      resume "order:pay"
      rig.host:resume "order"
      order:wait "1m"
      assert.equal("pay pay refund refund", order:paths())
      assert.same({ order.requests[2].key, { pay = { id = "pay2" } } },
        { order.requests[4].json.undoes, order.requests[4].json.results })
    end)

    it("reports a replaced call that may have run when the saga completes", function()
      order:answer("pay", 504, 200)
      order:give "Placed"
      order:order("retry", { fresh = true, force = true })
      local shown = order:call "show"
      assert.same({ "completed", "pay unknown_call" }, { shown.outcome, order:problems() })
      assert.equal(order.requests[1].key, shown.problems[1].command_id)
      assert.matches("may have run twice", table.concat(rig.host:call("status").problems))
    end)

    it("replaces a call that has not run, without force or a compensation", function()
      pause "order:pay"
      order:answer("pay", 402)
      order:give "Placed"
      order:order("retry", { fresh = true })
      resume "order:pay"
      assert.same({ "pay REPLACED, pay FAILED", "pay", 0 }, { order:states(), order:paths(), unfinished() })
    end)

    it("takes the payload of a confirmation as the result, and starts no further attempt", function()
      order:answer("pay", 504)
      order:give "Placed"
      refused("not its compensation", "confirm", { step = "pay", compensation = true })
      order:order("confirm", { step = "pay", command = true, payload = '{"id":"by hand"}' })
      order:wait "1h"
      assert.equal("pay ship mail", order:paths())
      assert.equal("by hand", order.requests[2].json.results.pay.id)
    end)

    it("keeps a confirmation that a rejection precedes", function()
      order:answer("mail", 500, 402)
      order:give "Placed"
      rig.host:pause "order"
      order:wait "2m"
      rig.host:advance "1s"
      order:call("confirm", { step = "mail" })
      rig.host:resume "order"
      rig:run()
      assert.equal("completed", order:call("show").outcome)
    end)

    it("starts no attempt for a saga that was deleted, or whose step no longer awaits it", function()
      for _, statement in ipairs { "DELETE FROM SAGA_STEPS", "UPDATE SAGA_STEPS SET deadline_at = NULL" } do
        rig:close()
        start()
        pause "order:pay"
        order:give "Placed"
        rig:query(statement)
        resume "order:pay"
        assert.same({ "", 0 }, { order:paths(), unfinished() })
      end
    end)

    for result, reason in pairs { ["nil, 'why'"] = "returned several values", ["false"] = "returned false",
      ["function() end"] = "no JSON value", ["error(moontide.permanent 'never')"] = "never" } do
      it("retries a call that ends with " .. result, function()
        order:deploy { result = result }
        order:give "Placed"
        assert.equal("pay SENT", order:states())
        assert.matches(reason, rig:value "SELECT last_error AS value FROM MOONTIDE_JOBS WHERE status = 'delayed'")
        order:deploy { result = "nil" }
        order:wait "2m"
        assert.same({ "completed", {} }, { order:call("show").outcome, order:call("show").data.results })
      end)
    end

    it("passes an open problem to the instance that restarts the saga", function()
      order:deploy { options = "restart = true," }
      order:answer("ship", 504, 402, 200)
      order:give "Placed"
      order:wait "2m"
      order:give "Placed"
      assert.same({ "completed", "ship unknown_pivot" }, { order:call("show").outcome, order:problems() })
      assert.equal(order:call("show").instance,
        rig:value "SELECT instance_id AS value FROM MOONTIDE_SAGA_ROUNDS WHERE problem IS NOT NULL")
    end)
  end)
end)
