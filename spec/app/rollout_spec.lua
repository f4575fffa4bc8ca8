-- The rows of a host of 0.5.0 stand in for that host. spec/compat/saga_orders.lua runs the real program.
-- Tags: #wide
local dialect = require "spec.support.dialect"
local order_saga = require "spec.support.order_saga"

local HOST = "0195f3a0-7c1e-7000-8000-000000000002"
local ECHO = [[moontide.listener "echo" { start = "beginning",
  on = { Ping = function(_, ctx) ctx:emit("Pong", {}) end } }]]

dialect.each(function(database)
  describe("a host beside an older one", function()
    local order, rig

    before_each(function()
      order = order_saga(database, { more = ECHO })
      rig = order.rig
      order:give "Placed"
    end)
    after_each(function() rig:close() end)

    local function start_older()
      rig:query(([[INSERT INTO SCRIPT_VERSIONS (id, host_id, host_name, version, changes, outcome, loaded_at, seen_at)
        VALUES ('%s', '%s', 'old', 'v', '[]', 'LIVE', '9000-01-01', '9000-01-01')]]):format(HOST, HOST))
      rig:query("INSERT INTO MOONTIDE_STATE VALUES ('host-release', ?, '', '0.5.0')", HOST)
    end
    local function upgrade_older() rig:query "DELETE FROM SCRIPT_VERSIONS WHERE host_name = 'old'" end
    local function fail_cancellation(reason)
      order:call "cancel"
      rig:query([[UPDATE SAGA_DEADLINES SET status = 'DEAD_LETTER', next_retry_at = NULL, failure_reason = ?
        WHERE name = 'moontide:cancel']], reason or "error: the saga has no handler for its deadline 'moontide:cancel'")
    end

    it("refuses only the requests that the older one cannot execute", function()
      start_older()
      for _, words in ipairs {
        { "cancel", "order", "O" }, { "cancel", "order", "--all" }, { "retry", "order", "O", "--fresh" },
        { "retry", "order", "--all", "--fresh" }, { "confirm", "order", "O", "pay", "--payload", "{}" },
      } do
        assert.matches("a host older than 0.6.0 is running", rig.app:expect(1, "sagas", unpack(words)).err)
      end
      assert.equal(1, rig.app:count "SAGA_DEADLINES")
      order:call "retry"
      order:call("confirm", { step = "pay" })
      upgrade_older()
      assert.equal(1, order:call("cancel").changed)
    end)

    it("revives a request that the older one has failed, once that has stopped", function()
      fail_cancellation()
      start_older()
      rig:reopen()
      assert.equal("Pay", order:sent())
      upgrade_older()
      rig.host:advance "3m"
      assert.equal("Void", order:sent())
    end)

    it("revives no request that failed for another reason", function()
      fail_cancellation "error: a bug"
      rig:reopen()
      assert.equal("Pay", order:sent())
    end)

    it("revives and refuses a cancellation after the pivot", function()
      fail_cancellation()
      rig:query "UPDATE SAGA_STEPS SET failure_reason = NULL" -- 0.5.0 ignores the mark
      order:give "Paid"
      order:give "Held"
      rig:reopen()
      assert.equal("Pay Hold Ship", order:sent())
      assert.equal(1, #rig.host:emitted "Refused")
    end)

    it("leaves events unmarked until seven days after the older one has stopped", function()
      local function marks_after(time)
        rig.host:advance(time)
        order:give "Ping"
        rig.host:advance "1s"
        order:give "Ping"
        local events = rig.host:emitted "Pong"
        return events[#events].id:sub(16, 16) >= "c"
      end
      assert.is_true(marks_after "3m")
      start_older()
      assert.is_false(marks_after "3m")
      assert.is_false(marks_after "8d")
      upgrade_older()
      assert.is_false(marks_after "6d")
      assert.is_true(marks_after "2d")
    end)
  end)
end)
