-- Side-by-side rebuilds. scripts/faults --case shadow adds several hosts, kill -9 and a concurrent reader.
local dialect = require "spec.support.dialect"
local kit = require("spec.support.kit").continuing
local process = require "spec.support.process"

local function sums(options, fields, body)
  return ([[
    return moontide.projection "sums" { topic = true, %s
      fields = { %s },
      initial = function() return { total = 0 } end,
      on = { ["spec.Put"] = function(state, event, ctx)
        local n = event.payload.n
        %s
        state.total = state.total + n
      end } }]]):format(options, fields, body)
end

local AUTO = 'on_change = "side-by-side",'
local WIDER = "total = t.integer(), note = t.text { optional = true }"
local OLD = sums("", "total = t.integer()", "if event.key == 'D' then return moontide.delete end")
local CHANGE = "if event.key == 'A' then n = 10 * n elseif event.key == 'B' then return moontide.delete end"
local NEW, AUTO_NEW = sums("", WIDER, CHANGE), sums(AUTO, WIDER, CHANGE)
local BEFORE, AFTER = { A = 4, B = 2, C = 4 }, { A = 40, C = 4, D = 5 }

dialect.each(function(database)
  describe("a side-by-side rebuild", function()
    local rig

    local function put(key, n) rig:append(key, "spec.Put", { n = n }) end
    local function rebuild(options) return rig.host:rebuild("sums", options) end
    local function status() return rig.host:call("status", {}) end
    local function progress() return status().consumers[1].side_by_side end
    local function exists(name) return (pcall(rig.query, rig, "SELECT 1 FROM " .. name)) end
    local function execute(sql) rig.app.db:execute(sql) end
    local function refused(...) return rig.app:fails(3, "rebuild", "sums", ...) end

    local function totals(from)
      local found = {}
      for _, row in ipairs(rig:query("SELECT read_model_id, total FROM " .. (from or "sums"))) do
        found[row.read_model_id] = row.total
      end
      return found
    end

    local function deploy(script, flag)
      rig:script(script)
      if flag then rig.app:ok("rebuild", "sums", flag) end
      rig:reload()
    end

    local function messages_of_run()
      local last = rig:value "SELECT max(topic_position) AS value FROM READ_MODEL_CAPTURE_RECORDS"
      rig:run()
      local list = {}
      for i, row in ipairs(rig:query([[SELECT read_model_key, payload, CASE WHEN deleted THEN '-' ELSE '+' END AS mark
          FROM READ_MODEL_CAPTURE_RECORDS WHERE topic_position > ? ORDER BY topic_position]], last)) do
        list[i] = row.mark .. row.read_model_key .. row.payload:match "%d+"
      end
      return list
    end

    before_each(function()
      -- The switch would wait for the snapshots of other specs in a shared database.
      local alone = setmetatable({}, { __index = database })
      function alone.create(_, folder) return (database.create_alone or database.create)(database, folder) end
      rig = kit.new { database = alone, handlers = OLD, batch = 2 }
      for n, key in ipairs { "A", "B", "A", "C", "D" } do put(key, n) end
      rig:run()
    end)
    after_each(function() rig:close() end)

    it("replaces the table, publishes only the differences, and drops the old table after a day", function()
      deploy(NEW, "--side-by-side")
      assert.same(BEFORE, totals())
      assert.equal("BUILDING", progress().phase)
      assert.equal(0, progress().percent)
      assert.is_false(rebuild { side_by_side = true }.changed)
      assert.matches("being rebuilt side by side", refused "--in-place")
      assert.matches("has not switched", refused "--finish")
      assert.same({ "+A40", "-B2", "+D5" }, messages_of_run())
      assert.same(AFTER, totals())
      assert.equal(0, #status().problems)
      assert.equal(1, #status().consumers)
      local kept = progress().table
      assert.same(BEFORE, totals(kept))
      rig.host:advance "25h"
      rig:run()
      assert.is_false(exists(kept))
      assert.is_nil(rig:consumer "sums@shadow")
      rebuild { in_place = true } -- D needs an epoch row, or its event would count twice
      rig:run()
      assert.same(AFTER, totals())
    end)

    it("updates the old table with the old scripts until the switch", function()
      deploy(AUTO_NEW)
      rig.host:pause "sums@shadow"
      put("A", 1)
      rig:run()
      assert.same({ A = 5, B = 2, C = 4 }, totals())
      assert.same({ total = 5 }, rig.host:read("sums", "A"))
      assert.matches('"total":5', rig.app:ok("read", "sums", "--json"))
      assert.matches("column", rig.app:fails(1, "read", "sums", "--where", "note=x"))
      rig.host:resume "sums@shadow"
      rig:run()
      put("A", 1)
      rig:run()
      assert.same({ A = 60, C = 4, D = 5 }, totals())
    end)

    it("does not return to scripts that the host keeps for another projection", function()
      local function both(other, factor)
        rig.app:write("handlers/other.lua", 'local moontide = require "moontide"; local t = moontide.types\n'
          .. other:gsub('"sums"', '"other"'))
        deploy(sums("", "total = t.integer()", "n = n * " .. factor))
      end
      both(OLD, 1)
      rig:run()
      both(AUTO_NEW, 100)
      rig.host:pause "other@shadow"
      rebuild { side_by_side = true }
      rig.host:pause "sums@shadow"
      put("A", 1)
      rig:run()
      assert.equal(104, totals().A)
      deploy(AUTO_NEW)
      rig.host:pause "sums@shadow"
      put("A", 1)
      rig:run()
      assert.equal(204, totals().A)
    end)

    it("switches despite a failed message if the old version has applied nothing", function()
      deploy(sums('on_error = "dead_letter",', "total = t.integer()", "assert(event.key ~= 'B')"))
      rebuild { in_place = true }
      rig.host:pause "sums"
      rebuild { side_by_side = true }
      rig:run()
      assert.equal("KEPT", progress().phase)
    end)

    it("does not change the delivery ids of listeners", function()
      rig.app:write("handlers/tail.lua", [[local list = {}
        for i = 1, 8 do
          list[i] = require("moontide").listener("tail" .. i) { start = "beginning", on_error = "dead_letter",
            on = { Tail = function(_, ctx) error(ctx.delivery_id) end } }
        end
        return list]])
      rig:reload()
      rig:append("A", "Tail", {})
      rig:run()
      local before = rig.host:undelivered()
      rebuild { side_by_side = true }
      rig:run()
      assert.equal(8, rig.host:retry({ all = true }).retried)
      rig:run()
      assert.same(before, rig.host:undelivered())
    end)

    it("starts and resumes on a host that has only the new scripts", function()
      rig:script(AUTO_NEW)
      rig:reopen()
      rig.host:pause "sums@shadow"
      put("A", 1)
      rig:run()
      assert.same({ A = 5, B = 2, C = 4 }, totals())
      assert.equal("RUNNING", rig:state "sums")
      rig:reopen()
      rig.host:resume "sums@shadow"
      rig:run()
      assert.same({ A = 50, C = 4, D = 5 }, totals())
    end)

    it("rolls back without losing the events since the switch", function()
      assert.matches("no complete previous table", refused "--rollback")
      deploy(AUTO_NEW)
      rig:run()
      put("C", 1)
      rig:run()
      assert.matches("restore its previous scripts", refused "--rollback")
      assert.matches("already switched", refused "--cancel")
      deploy(OLD)
      assert.is_true(progress().rollback)
      assert.same({ "+A4", "+B2", "-D5" }, messages_of_run())
      assert.same({ A = 4, B = 2, C = 5 }, totals())
      local kept = progress().table
      assert.is_true(rebuild { finish = true }.changed)
      assert.is_false(exists(kept))
    end)

    it("replays a corrected version after a rollback", function()
      deploy(sums(AUTO, WIDER, "n = -n"))
      rig:run()
      deploy(OLD, "--rollback")
      rig:run()
      assert.error_matches(function() deploy(NEW) end, "cannot continue")
      deploy(AUTO_NEW)
      rig:run()
      assert.same(AFTER, totals())
    end)

    it("returns to the rejected version if that is deployed again", function()
      for _, script in ipairs { AUTO_NEW, OLD, AUTO_NEW } do
        deploy(script)
        rig:run()
      end
      assert.is_true(progress().rollback)
      assert.same(AFTER, totals())
    end)

    it("can be cancelled", function()
      deploy(NEW, "--side-by-side")
      local shadow = progress().table
      assert.is_true(exists(shadow))
      assert.matches("belongs to a side", rig.app:fails(3, "unsubscribe", "sums@shadow"))
      assert.is_true(rebuild { cancel = true }.changed)
      put("B", 1)
      rig:run()
      assert.same({ A = 4, B = 3, C = 4 }, totals())
      assert.is_false(exists(shadow))
    end)

    it("does not report a cancel as a failure of a busy host #wide", function()
      local events = {}
      for i = 1, 1000 do events[i] = { "k" .. i, "spec.Put", { n = 1 } } end
      rig:append_all(events)
      rig:run()
      -- The last event fails, so the rebuild cannot switch before the cancel.
      rig:script(sums("", WIDER, "assert(event.key ~= 'k1000')"))
      rig.host:close()
      rig.host = nil
      rig.app:ok("rebuild", "sums", "--side-by-side")
      local host = rig.app:start("run", "--until-idle", "--workers", "0", { env = { MOONTIDE_BATCH = "1" } })
      finally(function() host:stop() end)
      process.wait_until(function() return rig.app.db:value "SELECT count(*) FROM sums__1" ~= "0" end, 30, "a row")
      rig.app:ok("rebuild", "sums", "--cancel")
      local log = host:wait(30).err
      assert.not_matches("is stalled", log)
      assert.not_matches("since the last report", log)
    end)

    it("reports a failure that no switch or cancel explains", function()
      deploy(NEW, "--side-by-side")
      execute("DROP TABLE " .. progress().table)
      pcall(rig.run, rig)
      assert.matches("is stalled: [^\n]*sums__1", rig:log())
      assert.same(BEFORE, totals())
    end)

    it("replays a unique value that moves between rows", function()
      put("E", 1)
      put("E", 3)
      put("B", 1)
      rig:run()
      deploy(sums(AUTO, "total = t.integer(), seat = t.integer { unique = true, optional = true }",
        "state.seat = n == 1 and 1 or nil"))
      rig:run()
      assert.same({ { read_model_id = "B", seat = 1 } },
        rig:query "SELECT read_model_id, seat FROM sums WHERE seat > 0")
    end)

    it("does not switch while the new version fails, and starts over after a fix", function()
      deploy(sums(AUTO .. 'retry = { attempts = 1 }, on_error = "dead_letter",', WIDER, "assert(n ~= 4)"))
      rig:run()
      put("B", 1)
      rig:run()
      assert.same({ A = 4, B = 3, C = 4 }, totals())
      assert.matches("cannot switch tables", status().problems[1])
      deploy(AUTO_NEW)
      rig:run()
      assert.same(AFTER, totals())
    end)

    it("changes the type of a field and the sources, and keeps a pause", function()
      rig.host:emit("spec.Put", { n = 0.5 }, { key = "A" })
      rig.host:pause "sums"
      deploy(sums(AUTO .. 'source = { "event-store", "event-capture" },', "total = t.double()", ""))
      rig:run()
      assert.equal("PAUSED", rig:state "sums")
      rig.host:resume "sums"
      put("B", 0.25)
      rig:run()
      assert.same({ A = 4.5, B = 2.25, C = 4, D = 5 }, totals())
    end)

    it("keeps views and indexes through a switch and a rollback", function()
      execute "CREATE VIEW large AS SELECT read_model_id, total FROM sums WHERE total > 3"
      execute "CREATE INDEX early ON sums (total DESC, read_model_id)"
      deploy(AUTO_NEW)
      execute "CREATE UNIQUE INDEX late ON sums (read_model_id, total)"
      rig:run()
      assert.same(AFTER, totals "large")
      deploy(OLD, "--rollback")
      rig:run()
      rebuild { finish = true }
      assert.same({ A = 4, C = 4 }, totals "large")
      for _, name in ipairs { "early", "late", "idx_sums_total" } do
        rig:query("DROP INDEX " .. name .. (database.name == "mysql" and " ON sums" or ""))
      end
    end)

    it("is refused up front if an object would be lost", function()
      rig:script(sums("", "", ""))
      execute "CREATE VIEW large AS SELECT total FROM sums"
      assert.matches("large", refused "--side-by-side")
      execute "DROP VIEW large"
      execute "CREATE INDEX mine ON sums (total, read_model_id)"
      assert.matches("total", refused "--side-by-side")
      rig:script(NEW)
      execute(("CREATE TABLE child (id VARCHAR(255) %s, FOREIGN KEY (id) REFERENCES sums (read_model_id))")
        :format(database.name == "mysql" and "COLLATE " .. rig.app.db.exact_collation or ""))
      assert.matches("child", refused "--side-by-side")
      rig:script(sums('table = "child",', WIDER, ""))
      assert.matches("query table", rig.app:fails(78, "rebuild", "sums", "--side-by-side"))
      rig:script(NEW)
      assert.is_false(exists "sums__1")
      assert.equal(0, rig:value "SELECT count(*) AS value FROM MOONTIDE_REBUILDS")
      execute "UPDATE HIGH_WATER_MARK_STORE SET topic_start = 1"
      assert.matches("would be incomplete", refused "--side-by-side")
      assert.same(BEFORE, totals())
    end)

    it("waits for an obstacle that appears later, while the old version continues", function()
      deploy(sums(AUTO, "", CHANGE))
      execute "CREATE VIEW large AS SELECT total FROM sums"
      rig:run()
      put("B", 1)
      rig:run()
      assert.same({ A = 4, B = 3, C = 4 }, totals())
      assert.matches("large", status().problems[1])
      execute "DROP VIEW large"
      rig.host:advance "3s"
      rig:run()
      assert.same(AFTER, rig:totals "sums")
    end)

    if database.name ~= "sqlite" then
      it("waits for snapshots from before it caught up, but not for later ones", function()
        local function retry()
          process.pause(150) -- InnoDB caches its list of transactions
          rig.host:advance "3s"
          rig:run()
          return progress().phase == "KEPT"
        end
        deploy(AUTO_NEW)
        local early = rig.app.db:hold_snapshot()
        local session = early.said():match "session (%d+)"
        process.wait_until(function()
          process.pause(150)
          return database.name == "postgres"
            or #rig:query("SELECT 1 FROM information_schema.innodb_trx WHERE trx_mysql_thread_id = " .. session) > 0
        end, 15, "the snapshot")
        rig:run()
        put("A", 1)
        rig:run()
        assert.same({ A = 5, B = 2, C = 4 }, totals())
        assert.is_true(progress().awaits_snapshots)
        assert.matches("older transactions.* " .. session .. " ", table.concat(status().notes))
        local late = rig.app.db:hold_snapshot()
        rig:reopen()
        assert.is_false(retry())
        early.release()
        process.wait_until(retry, 15, "the switch")
        assert.same({ A = 50, C = 4, D = 5 }, totals())
        deploy(OLD, "--rollback")
        assert.is_false(retry())
        late.release()
        process.wait_until(retry, 15, "the rollback")
        assert.same({ A = 5, B = 2, C = 4 }, totals())
      end)
    end

    if database.name == "postgres" then
      it("switches in the same run after a brief snapshot #slow", function()
        deploy(AUTO_NEW)
        rig.app.db:hold [[BEGIN; DECLARE c CURSOR FOR SELECT 1; SELECT 'it is held';
          DO $$ BEGIN FOR i IN 1..3000 LOOP
            EXIT WHEN (SELECT old_snapshots FROM MOONTIDE_REBUILDS) <> ''; PERFORM pg_sleep(0.005);
          END LOOP; END $$; COMMIT;]]
        rig:run()
        assert.same(AFTER, totals())
      end)

      it("starts and can be cancelled while a transaction uses the table", function()
        local reader = rig.app.db:hold "BEGIN; SELECT count(*) FROM sums;"
        deploy(AUTO_NEW)
        put("A", 1)
        rig:run()
        assert.same({ A = 5, B = 2, C = 4 }, totals())
        assert.is_true(rebuild { cancel = true }.changed)
        reader.release()
      end)

      it("refuses a reload while a transaction uses the kept table #slow", function()
        rebuild { side_by_side = true }
        rig:run()
        local reader = rig.app.db:hold("BEGIN; SELECT count(*) FROM " .. progress().table .. ";")
        assert.error_matches(function() deploy(AUTO_NEW) end, "deploy again later")
        reader.release()
        deploy(AUTO_NEW)
        rig:run()
        assert.same(AFTER, totals())
      end)

      it("keeps grants and view options, and adds no default privileges", function()
        execute [[GRANT SELECT ON sums TO pg_monitor WITH GRANT OPTION; GRANT SELECT (total) ON sums TO PUBLIC;
          CREATE VIEW "a ""v"" ?" WITH (security_barrier) AS SELECT * FROM sums WHERE state <> '?1;';
          ALTER DEFAULT PRIVILEGES GRANT DELETE ON TABLES TO PUBLIC]]
        finally(function() execute "ALTER DEFAULT PRIVILEGES REVOKE DELETE ON TABLES FROM PUBLIC" end)
        local sql = [[SELECT relname::text, relacl::text, reloptions::text, attacl::text FROM pg_class JOIN pg_attribute
          ON attrelid = oid WHERE attname = 'total' AND (relname = 'sums' OR relkind = 'v') ORDER BY 1]]
        local before = rig:query(sql)
        deploy(AUTO_NEW)
        rig:run()
        assert.same(AFTER, totals '"a ""v"" ?"')
        assert.same(before, rig:query(sql))
      end)
    elseif database.name == "mysql" then
      it("switches with a warning if the user lacks the PROCESS privilege", function()
        local db = rig.app.db
        local user = db.database:sub(-30)
        execute(("CREATE USER `%s`; GRANT ALL ON %s.* TO `%s`"):format(user, db.database, user))
        finally(function() execute(("DROP USER `%s`"):format(user)) end)
        rig.host:close()
        rig.host = nil
        rig:script(AUTO_NEW)
        local url = db.url:gsub("://[^/@]*@", "://" .. user .. "@")
        local result = rig.app:moontide("run", "--until-idle", "--database", url)
        assert.matches("cannot wait for older transactions.*PROCESS", result.err)
        rig:open()
        assert.same(AFTER, totals())
      end)

      for _, moment in ipairs { "before", "after" } do
        it("resumes from the state that a crash leaves " .. moment .. " RENAME TABLE", function()
          deploy(AUTO_NEW)
          rig:run()
          execute "UPDATE MOONTIDE_REBUILDS SET phase = 'SWITCHING', incoming_table = 'sums__1'"
          if moment == "before" then execute "RENAME TABLE sums TO sums__1, sums__2 TO sums" end
          put("A", 1)
          rig:reopen()
          rig:run()
          assert.same({ A = 50, C = 4, D = 5 }, totals())
          assert.same(BEFORE, totals "sums__2")
        end)
      end
    end
  end)
end)
