-- Retries and deadlines lose no attempt to a stall, or to the crash or refused commit of a neighbour.
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local SAGA = 'return moontide.saga "spec" { id = function(event) return event.key end, starts = { "Put" }, %s }'
local KINDS = {
  deadline = { table = "SAGA_DEADLINES", key = "saga_id", count = "attempts",
    script = [[on = { Put = function(saga) saga:deadline("late", "1h") end },
      deadlines = { late = function(saga, _, ctx) %s end }]] },
  retry = { table = "CONSUMER_UNDELIVERED_MESSAGES", key = "resolved_key", count = "failure_count",
    script = "on = { Put = function(saga, _, ctx) assert(ctx.attempt > 1) %s end }" },
}

dialect.each(function(database)
  local rig

  after_each(function() rig:close() end)

  for name, kind in pairs(KINDS) do
    -- Afterwards, `body` is due for the sagas A, B and C.
    local function start(body)
      rig = kit.start(database, SAGA:format(kind.script:format(body)),
        { grants = { "os" }, retry = { attempts = 3, delay = "1h", max_delay = "1h" } })
      rig:append_all { { "A", "Put", {} }, { "B", "Put", {} }, { "C", "Put", {} } }
      rig:run()
      rig.host:advance "2h"
    end

    it("a stall undoes the attempt of a " .. name .. " that was counted in advance after a crash", function()
      start 'ctx:emit("Done", { attempt = ctx.attempt })'
      rig:query(("UPDATE %s SET status = 'FAILED', %s = 1, failure_reason = 'crash: x', failure_class = 'crash'")
        :format(kind.table, kind.count))
      rig:query "ALTER TABLE SAGA_INSTANCES RENAME TO away"
      for _ = 1, 3 do assert.matches("saga_instances", tostring(select(2, pcall(rig.run, rig))):lower()) end
      assert.equal(1, rig:value(("SELECT max(%s) AS value FROM %s"):format(kind.count, kind.table)))
      rig:query "ALTER TABLE away RENAME TO SAGA_INSTANCES"
      rig:run()
      assert.emitted(rig.host, "Done", { payload = { attempt = 2 }, count = 3 })
    end)

    it("a dead worker costs an attempt only of the " .. name .. " that killed it #wide", function()
      start 'if saga.id == "B" then os.exit(9) end ctx:emit("Done", {})'
      rig:query(("UPDATE %s SET next_retry_at = '2020-01-01%s'"):format(kind.table,
        database.name == "sqlite" and "T00:00:00.000000Z" or ""))
      rig.host:close()
      rig.host = nil
      rig.app:configure(('partitions = %d, workers = 1, grants = { "os" }, retry = { delay = "1h", max_delay = "1h" }')
        :format(kit.partitions))
      local host = await.running(rig.app, "run")
      await.value(host, rig.app.db, "SELECT count(*) FROM EVENT_CAPTURE_RECORDS", "2")
      assert.matches("^B|" .. (name == "retry" and 2 or 1) .. "|crash: [^\n]*exit code 9%)$",
        rig.app.db:value(("SELECT %s, %s, failure_reason FROM %s"):format(kind.key, kind.count, kind.table)))
    end)

    if database.defers_rules then
      it("a refused commit fails only the " .. name .. " that caused it", function()
        start 'ctx:execute("INSERT INTO node VALUES (?, ?)", saga.id, saga.id == "B" and "none" or saga.id)'
        rig:query "CREATE TABLE node (id TEXT PRIMARY KEY, up TEXT REFERENCES node (id) DEFERRABLE INITIALLY DEFERRED)"
        rig:run()
        assert.same({ { id = "A" }, { id = "C" } }, rig:query "SELECT id FROM node ORDER BY id")
        assert.same({ { id = "B", status = "FAILED" } },
          rig:query(("SELECT %s AS id, status FROM %s"):format(kind.key, kind.table)))
      end)
    end
  end
end)
