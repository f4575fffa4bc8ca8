-- Side-by-side rebuilds of SQL projections. scripts/faults --case shadow adds hosts, kill -9 and a concurrent reader.
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local IDS = {
  sqlite = "INTEGER PRIMARY KEY AUTOINCREMENT",
  postgres = "SERIAL PRIMARY KEY",
  mysql = "INT AUTO_INCREMENT PRIMARY KEY",
}

local TABLES = [[
CREATE TABLE IF NOT EXISTS sums (name VARCHAR(20) NOT NULL PRIMARY KEY, sums BIGINT NOT NULL COLUMN,
  CONSTRAINT positive CHECK (sums > 0));
CREATE TABLE IF NOT EXISTS entries (id IDS, name VARCHAR(20) NOT NULL, n INT NOT NULL,
  CONSTRAINT once UNIQUE (name, n), CONSTRAINT of_sum FOREIGN KEY (name) REFERENCES sums (name));
]]

-- The table `sums` has a column of the same name, which must not be redirected.
local SCRIPT = [[
return moontide.sql_projection "sums" { tables = "tables.sql", OPTIONS
  reset = function(ctx) ctx:execute "DELETE FROM entries"; ctx:execute "DELETE FROM sums" end,
  on = { Put = function(event, ctx)
    local n = event.payload.n * FACTOR
    ctx:upsert("sums", { name = ctx.key }, { sums = moontide.add(n) })
    ctx:execute("INSERT INTO entries (name, n) SELECT sums.name, ? FROM units, sums WHERE name = ?", n, ctx.key)
    MORE
  end } }]]

local AUTO = 'on_change = "side-by-side",'
local BEFORE, AFTER = { A = 4, B = 2 }, { A = 40, B = 20 }

dialect.each(function(database)
  describe("a side-by-side rebuild of a SQL projection", function()
    local rig

    local function put(key, n) rig:append(key, "Put", { n = n }) end
    local function execute(sql) rig.app.db:execute(sql) end
    local function status() return rig.host:call("status", {}) end
    local function progress() return status().consumers[1].side_by_side end
    local function exists(name) return (pcall(rig.query, rig, "SELECT 1 FROM " .. name)) end
    local function refused(...) return rig.app:fails(3, "rebuild", "sums", "--side-by-side", ...) end

    -- The new version multiplies by ten, and has a further column with an index.
    local function write(version)
      local new = version.old == nil
      local index = database.name == "mysql" and ", note INT, INDEX by_note (note)" or ", note INT"
      rig.app:write("tables.sql", TABLES:gsub("IDS", IDS[database.name]):gsub(" COLUMN", new and index or "")
        .. (new and database.name ~= "mysql" and "CREATE INDEX IF NOT EXISTS by_note ON sums (note);\n" or "")
        .. (version.ddl or ""))
      rig:script((SCRIPT:gsub("%u%u%u%u+", { OPTIONS = version.options or "", FACTOR = new and 10 or 1,
        MORE = version.more or "" })))
    end

    local function totals(suffix)
      local found = {}
      for _, row in ipairs(rig:query(([[SELECT s.name, s.sums, sum(e.n) AS total FROM sums%s AS s
          JOIN entries%s AS e ON e.name = s.name GROUP BY s.name, s.sums]]):format(suffix or "", suffix or ""))) do
        assert.equal(row.sums, tonumber(row.total))
        found[row.name] = row.sums
      end
      return found
    end

    local function indexes()
      local names = {}
      for i, row in ipairs(rig:query(({
        sqlite = "SELECT name FROM sqlite_schema WHERE type = 'index' AND sql IS NOT NULL AND tbl_name = 'sums'",
        postgres = [[SELECT indexname::text AS name FROM pg_indexes
          WHERE schemaname = current_schema() AND tablename = 'sums' AND indexname <> 'sums_pkey']],
        mysql = [[SELECT index_name AS name FROM information_schema.statistics
          WHERE table_schema = DATABASE() AND table_name = 'sums' AND index_name <> 'PRIMARY']],
      })[database.name])) do names[i] = row.name end
      table.sort(names)
      return names
    end

    before_each(function()
      -- The switch would wait for the snapshots of other specs in a shared database.
      local alone = setmetatable({}, { __index = database })
      function alone.create(_, folder) return (database.create_alone or database.create)(database, folder) end
      rig = kit.new { database = alone, batch = 2,
        handlers = 'return moontide.publisher "none" { to = "stdout:" }' }
      execute "CREATE TABLE units (one INT)"
      execute "INSERT INTO units VALUES (1)"
      write { old = true }
      rig:reopen()
      for n, key in ipairs { "A", "B", "A" } do put(key, n) end
      rig:run()
    end)
    after_each(function() rig:close() end)

    it("keeps keys apart that differ only in case", function()
      put("a", 5)
      write { options = AUTO }
      rig:reload()
      rig:run()
      assert.same({ A = 40, B = 20, a = 50 }, totals())
    end)

    it("keeps the numbered tables of other projections", function()
      for n = 1, 3 do execute(("CREATE TABLE other__%d (n INT)"):format(n)) end
      write { options = AUTO }
      rig:reload()
      rig:run()
      assert.same(AFTER, totals())
      for n = 1, 3 do assert.is_true(exists("other__" .. n)) end
    end)

    it("switches all tables with their indexes and views, and rolls back", function()
      execute "CREATE INDEX mine ON sums (sums)"
      execute "CREATE VIEW largest AS SELECT max(s.sums) AS value FROM sums AS s JOIN entries AS e ON e.name = s.name"
      write { options = AUTO }
      rig:reload()
      rig.host:pause "sums@shadow"
      put("B", 5)
      rig:run()
      assert.same({ A = 4, B = 7 }, totals())
      rig.host:resume "sums@shadow"
      rig:run()
      assert.same({ A = 40, B = 70 }, totals())
      assert.same({ A = 4, B = 7 }, totals(progress().table:sub(2)))
      assert.same({ "KEPT", {} }, { progress().phase, status().problems })
      assert.equal(70, rig:value "SELECT value FROM largest")
      rig:reopen()
      assert.same({ "by_note", "mine" }, indexes())
      assert.error(function() rig:query "INSERT INTO entries (name, n) VALUES ('missing', 1)" end)
      put("C", 1)
      rig:run()

      write { old = true, options = AUTO }
      rig.app:ok("rebuild", "sums", "--rollback")
      rig:reload()
      rig:run()
      assert.same({ A = 4, B = 7, C = 1 }, totals())
      assert.same({ "mine" }, indexes())
      local kept = progress().table:sub(2)
      rig.host:advance "25h"
      rig:run()
      assert.same({ false, false }, { exists("sums" .. kept), exists("entries" .. kept) })
    end)

    it("adds a table, continues after a restart, and can be cancelled or repeated #slow", function()
      write { ddl = "CREATE TABLE IF NOT EXISTS extra (n INT);", more = 'ctx:execute "INSERT INTO extra VALUES (1)"' }
      assert.matches("does not run `DELETE FROM extra`", refused())
      rig.app:ok("rebuild", "sums", "--side-by-side", "--force")
      local suffix = progress().table:sub(2)
      rig.app:ok("rebuild", "sums", "--cancel")
      assert.same({ false, BEFORE }, { exists("sums" .. suffix), totals() })
      rig.app:ok("rebuild", "sums", "--side-by-side", "--force")
      rig:reopen()
      assert.same({ false, {} }, { exists "extra", status().problems })
      rig:run()
      assert.same({ AFTER, 3 }, { totals(), rig:value "SELECT count(*) AS value FROM extra" })
      rig.app:ok("rebuild", "sums", "--side-by-side", "--restart", "--force")
      rig:run()
      rig.app:ok("rebuild", "sums", "--finish")
      put("B", 1)
      rig:run()
      assert.same({ { A = 40, B = 30 }, { "by_note" } }, { totals(), indexes() })
    end)

    it("halts on SQL that could reach other data, whatever the script does about it #slow", function()
      execute "CREATE VIEW every AS SELECT name FROM sums"
      for sql, reason in pairs {
        ["UPDATE units SET one = 2"] = "could write units",
        ["DELETE FROM main.entries"] = "names main.entries",
        ["SELECT * FROM every"] = "uses the view or sequence every",
      } do
        write { options = AUTO .. 'on_error = "skip",', more = ("pcall(ctx.query, ctx, %q)"):format(sql) }
        rig.app:ok("rebuild", "sums", "--side-by-side", "--restart")
        rig:reload()
        rig:run()
        assert.equal("HALTED APPLY_ERROR", rig:state "sums@shadow")
        assert.matches("^shadow: .*" .. reason, rig:undelivered "sums@shadow"[1].reason)
        assert.same({ BEFORE, 1 }, { totals(), rig:value "SELECT one AS value FROM units" })
      end
    end)

    it("is refused for objects that the switch would break, and leaves no tables #slow", function()
      write {}
      execute "CREATE TABLE child (id INT, FOREIGN KEY (id) REFERENCES entries (id))"
      assert.matches("the foreign key from child to entries", refused())
      execute "DROP TABLE child"
      execute(({
        sqlite = "CREATE TRIGGER noted AFTER INSERT ON entries BEGIN SELECT 1; END",
        postgres = [[CREATE TRIGGER noted BEFORE UPDATE ON entries FOR EACH ROW
          EXECUTE FUNCTION suppress_redundant_updates_trigger()]],
        mysql = "CREATE TRIGGER noted BEFORE INSERT ON entries FOR EACH ROW SET NEW.n = NEW.n",
      })[database.name])
      assert.matches("trigger noted", refused())
      write { ddl = "CREATE TABLE IF NOT EXISTS extra (n INT, FOREIGN KEY (n) REFERENCES units (one));" }
      assert.matches("a foreign key refers to units", refused())
      assert.same({ 0, BEFORE }, { rig:value "SELECT count(*) AS value FROM MOONTIDE_REBUILDS", totals() })
    end)

    if database.name ~= "mysql" then
      it("halts on SQL that reads the counter of a live table #slow", function()
        for _, sql in ipairs(database.name == "sqlite" and { "SELECT seq FROM sqlite_sequence" }
          or { "SELECT last_value FROM entries_id_seq", "SELECT currval(pg_get_serial_sequence('entries', 'id'))" }) do
          write { options = AUTO, more = ("ctx:query(%q)"):format(sql) }
          rig.app:ok("rebuild", "sums", "--side-by-side", "--restart")
          rig:reload()
          rig:run()
          assert.matches("^shadow: .*could reach live data", rig:undelivered "sums@shadow"[1].reason)
          assert.same(BEFORE, totals())
        end
      end)
    end

    if database.name == "postgres" then
      it("uses the row type and the generated constraint names of the new tables #slow", function()
        write { options = AUTO, more = [[ctx:execute([=[INSERT INTO sums
          SELECT * FROM jsonb_populate_record(NULL::sums, '{"name": "Z", "sums": 1, "note": 7}')
          ON CONFLICT ON CONSTRAINT sums_pkey DO NOTHING]=])]] }
        rig:reload()
        rig:run()
        assert.same({ AFTER, 7 }, { totals(), rig:value "SELECT note AS value FROM sums WHERE name = 'Z'" })
        put("C", 1)
        rig:run()
        assert.same({ A = 40, B = 20, C = 10 }, totals())
      end)

      it("copies grants, and gives sequences and constraints their names #slow", function()
        execute "GRANT SELECT ON sums TO PUBLIC; GRANT USAGE ON entries_id_seq TO PUBLIC"
        write { options = AUTO, more = [[ctx:execute(
          "INSERT INTO entries (name, n) VALUES (?, ?) ON CONFLICT ON CONSTRAINT once DO NOTHING", ctx.key, n)]] }
        rig:reload()
        rig:run()
        put("C", 1)
        rig:run()
        assert.same({ A = 40, B = 20, C = 10 }, totals())
        assert.is_true(rig:value [[SELECT has_table_privilege('public', 'sums', 'SELECT')
          AND has_sequence_privilege('public', 'entries_id_seq', 'USAGE')
          AND pg_get_serial_sequence('entries', 'id')::regclass = 'entries_id_seq'::regclass AS value]])
        assert.equal("entries_pkey,of_sum,once", rig:value [[SELECT string_agg(conname, ',' ORDER BY conname) AS value
          FROM pg_constraint WHERE conrelid = 'entries'::regclass AND contype <> 'n']])
      end)
    end
  end)
end)
