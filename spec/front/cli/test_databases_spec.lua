-- The databases of `moontide test` on a server: reuse, isolation, extensions and leftovers.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local start_dev = require "spec.support.dev"

local MEMBERS = [[
local moontide = require "moontide"
return {
  moontide.projection "members" {
    fields = { visits = moontide.config.as_text and moontide.types.text() or moontide.types.integer() },
    on = { Came = function(member) member.visits = moontide.config.as_text and "one" or (member.visits or 0) + 1 end },
  },
  moontide.sql_projection "door" { tables = "door.sql",
    on = { Came = function(event, ctx) ctx:execute("INSERT INTO door (who) VALUES (?)", event.key) end } },
}]]

local DOOR = "CREATE TABLE door (n INTEGER PRIMARY KEY AUTOINCREMENT, who TEXT);"
  .. " INSERT INTO door (who) VALUES ('seed');"

-- `visit` passes only on a database that is like a new one.
local HEAD = [[
local moontide = require "moontide"
local testing = require "moontide.testing"
local function visit(options)
  local host = testing.host(options)
  assert.equal(1, host:append("member", "M-1", { moontide.event("Came", {}) })[1].position)
  host:run()
  assert.same({ ["M-1"] = { visits = 1 } }, host:read "members")
  assert.same({ { n = 1, who = "seed" }, { n = 2, who = "M-1" } }, host:query "SELECT * FROM door ORDER BY n")
  return host
end
local function fails(host, sql)
  local good, problem = pcall(host.query, host, sql)
  assert.is_false(good, sql)
  return problem
end
]]

local function new_application(database)
  local app = application.new { database = database, handlers = { ["members.lua"] = MEMBERS } }
  app:write("door.sql", DOOR)
  return app
end

local function write_spec(app, body)
  app:write("spec/a_spec.lua", HEAD .. "it('holds', function()\n" .. body .. "\nend)")
end

local function scratch_names(app)
  local names = {}
  for _, row in ipairs(app.db:query "SELECT schema_name AS name FROM information_schema.schemata") do
    if row.name:find "^moontide_scratch_" then names[#names + 1] = row.name end
  end
  table.sort(names)
  return names
end

describe("moontide test", function()
  it("names SQLite on standard error, and refuses --database without a URL", function()
    local app = application.new()
    finally(function() app:close() end)
    app:write("spec/a_spec.lua", 'it("holds", function() end)')
    assert.equal("database: SQLite\n", app:expect(0, "test").err)
    assert.equal("", app:expect(0, "--quiet", "test").err)
    assert.matches("--database needs a URL", app:fails(64, "test", "--database"), 1, true)
  end)

  it("names the kind of a server without its password", function()
    local app = application.new()
    finally(function() app:close() end)
    app:write("spec/a_spec.lua", 'it("holds", function() assert.matches("secret", os.getenv "DATABASE_URL") end)')
    assert.equal("database: PostgreSQL\n", app:expect(0, "test", "--database=postgres://u:secret@127.0.0.1:1/d").err)
    assert.equal("database: MariaDB or MySQL\n",
      app:expect(0, "test", { env = { DATABASE_URL = "mysql://u:secret@127.0.0.1:1/d" } }).err)
  end)
end)

dialect.servers(function(database)
  describe("the databases of specs", function()
    local app, before
    local postgres = database.name == "postgres"

    before_each(function()
      app = new_application(database)
      write_spec(app, "testing.database()")
      app:ok("test", "--database", app.db.url) -- drops the leftovers of other specs
      before = scratch_names(app)
    end)

    after_each(function() app:close() end)

    local function passes(body)
      write_spec(app, body)
      app:ok("test", "--database", app.db.url)
      assert.same(before, scratch_names(app))
    end

    it("are emptied and passed on, with their connection, and need fewer round trips", function()
      passes [[
        local first = visit()
        local cost = first.core:round_trips()
        first:close()
        local second = visit { database = testing.database() }
        assert.equal(first.database, second.database)
        local total = second.core:round_trips()
        assert.is_true(total > cost and total - cost < cost * 0.9, cost .. " and " .. total)
        second:close()]]
    end)

    it("record the steps of a saga without a round trip for each", function()
      local function round_trips(count)
        local steps = {}
        for i = 1, count do
          steps[i] = ('{ name = "s%d", to = "out", command = "Go", compensate = false },'):format(i)
        end
        app:write("handlers/trip.lua", ([[
          local moontide = require "moontide"
          return { moontide.publisher "out" { to = "stdout:" }, moontide.saga "trip" { starts = { "Booked" },
            id = function(event) return event.key end, steps = { %s } } }]]):format(table.concat(steps)))
        write_spec(app, 'print("trips: " .. testing.host().core:round_trips())')
        return tonumber(app:ok("test", "--database", app.db.url):match "trips: (%d+)")
      end
      local few, many = round_trips(1), round_trips(21)
      assert.is_true(many - few < 20, few .. " and " .. many)
    end)

    it("are passed on after a spec has filled a large table", function()
      passes [[
        local first, events = visit(), {}
        for i = 1, 2000 do events[i] = moontide.event("Left", {}) end
        first:append("member", "M-2", events)
        first:close()
        assert.equal(first.database, visit().database)]]
    end)

    it("are separate for live hosts, even if an earlier host is closed twice", function()
      passes [[
        local first = visit()
        first:close()
        local second = visit()
        first:close()
        local third = visit()
        assert.are_not.equal(second.database, third.database)
        assert.equal(2, #second:query "SELECT * FROM door")]]
    end)

    it("are gone for a host that opens one after it was closed", function()
      passes [[
        local first = visit()
        first:close()
        assert.is_false(pcall(testing.host, { database = first.database }))]]
    end)

    it("are not passed on while a second host may use them", function()
      app:write("door.sql", (DOOR:gsub("TABLE", "TABLE IF NOT EXISTS")))
      passes [[
        local first = visit()
        local second = testing.host { database = first.database }
        assert.equal(1, second:read("members", "M-1").visits)
        second:close()
        first:close()
        assert.are_not.equal(first.database, visit().database)]]
    end)

    it("keep no connection of a host that was never closed", function()
      app:write("spec/a_spec.lua", HEAD .. ([[
        local id
        it("forgets a host", function() id = visit():query(%q)[1].id end)
        it("outlives its session", function()
          local host, limit = visit(), os.time() + 30
          repeat
            collectgarbage()
            assert.is_true(os.time() < limit)
          until #host:query(%q .. id) == 0
        end)]]):format(postgres and "SELECT pg_backend_pid() AS id" or "SELECT connection_id() AS id",
        postgres and "SELECT 1 FROM pg_stat_activity WHERE pid = "
          or "SELECT 1 FROM information_schema.processlist WHERE id = "))
      app:ok("test", "--database", app.db.url)
    end)

    it("keep no object that a spec has created", function()
      local statements = postgres and [[
        "CREATE SEQUENCE extra", "CREATE TYPE mood AS ENUM ('ok')", "CREATE MATERIALIZED VIEW frozen AS SELECT 1 AS n",
        "CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN RAISE ''no''; END'",
        "CREATE TRIGGER refuse BEFORE INSERT OR DELETE ON EVENT_STORE EXECUTE FUNCTION refuse()",]] or [[
        "CREATE FUNCTION refuse() RETURNS INT DETERMINISTIC RETURN 1",
        "CREATE TRIGGER refuse BEFORE INSERT ON EVENT_STORE FOR EACH ROW SIGNAL SQLSTATE '45000'",]]
      if database.oracle then statements = "" end -- MySQL cannot prepare these statements
      passes(([[
        local url
        for _ = 1, 2 do
          local host = visit()
          assert.equal(url or host.database, host.database)
          url = host.database
          for _, sql in ipairs { %s
            "CREATE TABLE a (n INT PRIMARY KEY)", 'CREATE TABLE "b;c" (n INT, FOREIGN KEY (n) REFERENCES a (n))',
            "CREATE VIEW everything AS SELECT * FROM EVENT_STORE", "ALTER TABLE door ADD COLUMN more INT",
          } do host:query(sql) end
          host:close()
        end]]):format(statements))
    end)

    it("are replaced after a spec has changed a table of the host", function()
      passes(([[
        for _, sql in ipairs { %s
          "ALTER TABLE EVENT_STORE ADD COLUMN more INT", "DROP TABLE MOONTIDE_JOB_UNIQUES",
          "CREATE INDEX more ON EVENT_STORE (aggregate_id)", "ALTER TABLE EVENT_STORE ADD CHECK (aggregate_id <> 'x')",
          "ALTER TABLE MOONTIDE_STATE ALTER COLUMN kind SET DEFAULT 'x'",
        } do
          local host = visit()
          host:query(sql)
          host:close()
          local url = testing.database()
          assert.are_not.equal(host.database, url, sql)
          visit { database = url }:close()
        end]]):format(postgres and [["GRANT SELECT ON EVENT_STORE TO PUBLIC",
          "ALTER SEQUENCE EVENT_STORE_GLOBAL_POSITION INCREMENT 2",]] or ""))
    end)

    it("let a host notice a table that its spec has changed", function()
      passes [[
        visit():close()
        local host = visit()
        host:query "ALTER TABLE MOONTIDE_STATE RENAME COLUMN kind TO other"
        assert.is_false(pcall(host.restart, host))]]
    end)

    it("keep no state of a session", function()
      passes(postgres and [[
        local host = visit()
        host:query "CREATE TEMPORARY TABLE notes (n INT)"
        host:query "SELECT set_config('app.tenant', 'acme', false)"
        host:close()
        host = visit()
        fails(host, "SELECT * FROM notes")
        fails(host, "SELECT current_setting('app.tenant')")
        host:close()]] or [[
        local host = visit()
        host:query "SELECT @tenant := 'acme'"
        host:close()
        host = visit()
        assert.same({ {} }, host:query "SELECT @tenant")
        host:query "CREATE TEMPORARY TABLE notes (n INT)"
        host:close()
        fails(visit(), "SELECT * FROM notes")]])
    end)

    it("start their sequences again", function()
      passes(([[
        for _ = 1, 2 do
          local host = visit()
          assert.same({ { n = 1 } }, host:query %q)
          host:query %q
          host:close()
        end]]):format(postgres and "SELECT nextval('EVENT_CAPTURE_GLOBAL_POSITION') AS n"
        or "SELECT coalesce(auto_increment, 1) AS n FROM information_schema.tables"
          .. " WHERE table_schema = DATABASE() AND table_name = 'MOONTIDE_JOB_REQUESTS'",
        postgres and "SELECT 1" or "ALTER TABLE MOONTIDE_JOB_REQUESTS AUTO_INCREMENT = 7"))
    end)

    it("suit hosts with other tables, partitions and settings", function()
      passes [[
        visit():close()
        visit { partitions = 3, prepare = false }:close()
        local host = testing.host { config = { as_text = true } }
        host:append("member", "M-1", { moontide.event("Came", {}) })
        host:run()
        assert.equal("one", host:read("members", "M-1").visits)
        host:close()
        host = visit { schema = { prefix = "mt_" } }
        fails(host, "SELECT * FROM EVENT_STORE")
        host:close()
        visit():close()
        assert.matches("schema.create is off", select(2, pcall(testing.host, { schema = { create = false } })))]]
    end)

    it("have no tables when a spec starts a program, and are not passed on after it", function()
      passes(([[
        visit():close()
        local url = testing.database()
        local pipe = io.popen(("%%s --database '%%s' schema upgrade"):format(%q, url))
        assert.matches("created table EVENT_STORE ", pipe:read "*a")
        pipe:close()
        visit { database = url }:close()
        assert.are_not.equal(url, testing.database())]]):format(require("spec.support.folder").program))
    end)

    it("are dropped after their run was killed, but not while it is live", function()
      local function start(name)
        write_spec(app, ([[
          visit()
          testing.database()
          io.open(%q, "w"):close()
          local ffi = require "ffi"
          ffi.cdef "int usleep(unsigned);"
          while not io.open "continue" do ffi.C.usleep(20000) end
          visit()]]):format(name))
        local run = app:start("test", "--database", app.db.url)
        process.wait_until(function() return app:read(name) end, 60, name, run)
        return run
      end
      local live = start "live"
      local kept = scratch_names(app)
      local killed = start "killed"
      assert.equal(#kept + 2, #scratch_names(app))
      killed:stop()
      -- These are a user's, and one of release 0.6.0.
      local others = { kept[#kept]:gsub(".........$", "_copy"), ("moontide_scratch_%032d"):format(7) }
      for _, name in ipairs { others[1], others[#others] } do
        app.db:execute("CREATE SCHEMA " .. name)
        app:on_close(function() app.db:execute("DROP SCHEMA " .. name) end)
        kept[#kept + 1] = name
      end
      table.sort(kept)
      app:write("spec/b.lua", 'it("holds", function() require "moontide.testing".database() end)')
      process.wait_until(function() -- the server may not have noticed the kill yet
        app:ok("test", "--database", app.db.url, "spec/b.lua")
        return #scratch_names(app) <= #kept
      end, 60, "the end of the leftovers")
      assert.same(kept, scratch_names(app))
      app:write("continue", "")
      assert.equal(0, live:wait(60).code)
      assert.equal(#before + 2, #scratch_names(app))
    end)

    it("are on the server of dev --database", function()
      app:write("door.sql", (DOOR:gsub("TABLE", "TABLE IF NOT EXISTS")))
      write_spec(app, 'assert.matches("moontide_scratch_", visit().database)')
      local dev = start_dev(app, "--database", app.db.url, "--test")
      assert.matches("specs database: " .. (postgres and "PostgreSQL" or "MariaDB"),
        dev:await "specs passed: 1 success")
      dev:stop()
    end)
  end)
end)

dialect.only("postgres", function(database)
  describe("the extensions of PostgreSQL", function()
    local app, url

    -- The role owns nothing, and may only create schemas.
    before_each(function()
      app = new_application { create = function(_, folder) return database:create_alone(folder) end }
      app:write("door.sql", database.translate(DOOR))
      local role = app.db.database
      app.db:execute(([[
        CREATE ROLE %s LOGIN; GRANT CREATE ON DATABASE %s TO %s;
        CREATE EXTENSION citext; CREATE SCHEMA "odd, \ one"; CREATE EXTENSION pg_trgm SCHEMA "odd, \ one";
        GRANT USAGE ON SCHEMA "odd, \ one" TO PUBLIC; ALTER DATABASE %s SET search_path = public, "odd, \ one";
        ALTER DEFAULT PRIVILEGES GRANT ALL ON TABLES TO PUBLIC;
        ALTER DEFAULT PRIVILEGES GRANT ALL ON SEQUENCES TO PUBLIC;
        CREATE TYPE mood AS ENUM ('ok'); CREATE TABLE people (id serial PRIMARY KEY, mood mood);
        CREATE VIEW "odd, \ one"."All People" AS SELECT * FROM people; INSERT INTO people DEFAULT VALUES;
        CREATE FUNCTION purge(how mood DEFAULT 'ok', OUT n int) LANGUAGE sql AS 'DELETE FROM public.people RETURNING 1';
        CREATE PROCEDURE wipe(VARIADIC ids int[]) LANGUAGE sql AS 'DELETE FROM public.people';]])
        :format(role, role, role, role))
      app:on_close(function() app.db:execute(("DROP OWNED BY %s; DROP ROLE %s"):format(role, role)) end)
      url = app.db.url:gsub("//[^@]*@", "//" .. role .. "@")
    end)

    after_each(function() app:close() end)

    local function passes(body)
      write_spec(app, body)
      app:ok("test", "--database", url)
      assert.same({}, scratch_names(app))
      assert.equal("1", app.db:value "SELECT count(*) FROM people")
    end

    it("give specs their types, operators, functions and operator classes", function()
      app:write("door.sql", database.translate(DOOR) .. [[
        CREATE TABLE people (email citext PRIMARY KEY, name text); CREATE INDEX ON people USING gin (name gin_trgm_ops);
        INSERT INTO people VALUES ('Ada@example.com', 'Ada');]])
      passes [[
        for _ = 1, 2 do
          local host = visit()
          assert.same({ { s = 1 } },
            host:query "SELECT similarity(name, 'Ada') AS s FROM people WHERE email = 'ADA@example.com'")
          host:close()
        end]]
    end)

    it("let no unqualified name reach an object of the application", function()
      app:ok("schema", "upgrade")
      passes [[
        local host = visit()
        assert.matches('relation "people" does not exist', fails(host, "SELECT * FROM people"), 1, true)
        host:query "DROP TABLE MOONTIDE_JOB_UNIQUES"
        for _, sql in ipairs {
          "DELETE FROM people", "TRUNCATE people", 'SELECT * FROM "All People"', "SELECT nextval('people_id_seq')",
          "SELECT purge()", "SELECT purge(how => 'ok')", "CALL wipe(1, 2)", "SELECT * FROM MOONTIDE_JOB_UNIQUES",
        } do fails(host, sql) end
        assert.equal(1, #host:query "SELECT * FROM public.people")]]
    end)

    describe("and DDL", function()
      local CATALOG = [[SELECT string_agg(concat(i.identity, obj_description(objid)), ', ' ORDER BY i.identity)
        FROM pg_depend, pg_identify_object(classid, objid, 0) AS i
        WHERE refclassid = 'pg_namespace'::regclass AND refobjid = 'public'::regnamespace]]

      -- The role of the specs owns the application's objects, so no privilege protects them.
      before_each(function()
        app.db:execute(([[GRANT CREATE ON SCHEMA public TO %s; SET ROLE %s;
          CREATE COLLATION cc FROM "C"; CREATE TYPE size AS ENUM ('s');
          CREATE TEXT SEARCH CONFIGURATION tc (COPY = english);
          CREATE OPERATOR === (leftarg = int, rightarg = int, function = int4eq);
          CREATE TABLE customers (name text COLLATE cc, size size); INSERT INTO customers VALUES ('Ada', 's');
          CREATE INDEX by_name ON customers (name); CREATE STATISTICS st ON name, size FROM customers;
          RESET ROLE]]):format(app.db.database, app.db.database))
      end)

      local function changes_nothing(body)
        local before = app.db:value(CATALOG)
        passes(body)
        assert.equal(before, app.db:value(CATALOG))
        assert.equal("(Ada,s)", app.db:value "SELECT customers::text FROM customers")
      end

      it("find no object of the application to drop, alter or comment on", function()
        changes_nothing [[
          local host = visit()
          for _, sql in ipairs {
            "DROP COLLATION IF EXISTS cc CASCADE", "; /* first */ drop text search configuration if exists tc",
            "DROP OPERATOR IF EXISTS === (int, int)", "DROP STATISTICS IF EXISTS st", "DROP TABLE IF EXISTS customers",
            "DROP INDEX CONCURRENTLY IF EXISTS by_name", "ALTER INDEX IF EXISTS by_name RENAME TO other",
            "ALTER TABLE IF EXISTS customers ADD COLUMN n int",
            "BEGIN", "DROP TYPE IF EXISTS size CASCADE", "DROP TYPE IF EXISTS size CASCADE", "COMMIT",
            "DO 'BEGIN EXECUTE ''DROP '' || ''COLLATION IF EXISTS cc CASCADE''; END'",
            "DO E'BEGIN\\nDROP STATISTICS IF EXISTS st; END'",
            "DO $$ BEGIN COMMIT; IF true THEN DROP COLLATION IF EXISTS cc CASCADE; END IF; END $$",
            "CREATE PROCEDURE run(q text) LANGUAGE plpgsql AS 'BEGIN EXECUTE q; END'",
            "CALL run('DROP COLLATION IF EXISTS cc CASCADE')",
            "CREATE PROCEDURE tidy(c citext) LANGUAGE sql AS 'DROP COLLATION IF EXISTS cc CASCADE'; -- last",
            "CALL tidy('a')",
          } do host:query(sql) end
          for _, sql in ipairs {
            "DO $$ BEGIN DROP TYPE IF EXISTS customers; DELETE FROM customers; END $$",
            "ALTER COLLATION cc RENAME TO other", "COMMENT ON COLLATION cc IS 'x'", "ALTER TYPE size RENAME TO other",
            "ALTER FUNCTION purge(text) RENAME TO other",
          } do assert.matches("does not exist", fails(host, sql)) end
          fails(host, "ALTER TABLE customers RENAME TO other")
          host:query "SELECT 'a'::citext"
          host:query "BEGIN"
          fails(host, "DROP TABLE customers")
          host:query "ROLLBACK"
          host:query "SELECT 'a'::citext"]]
      end)

      it("find none from a tables file, or from a routine that a handler calls", function()
        app:write("door.sql", database.translate(DOOR) .. [[
          CREATE OR REPLACE FUNCTION tidy() RETURNS trigger LANGUAGE plpgsql
          SET search_path FROM CURRENT AS $body$ BEGIN
            DROP TABLE IF EXISTS customers; DROP COLLATION IF EXISTS cc CASCADE; RETURN NULL;
          END $body$;
          CREATE TRIGGER tidy AFTER INSERT ON door EXECUTE FUNCTION tidy();
          CREATE COLLATION own FROM "C"; COMMENT ON COLLATION own IS 'x'; CREATE TABLE notes (who citext);]])
        changes_nothing "visit()"
        app:write("door.sql", database.translate(DOOR) .. "COMMENT ON COLLATION cc IS 'x';")
        changes_nothing [[assert.matches('collation "cc" .* does not exist', select(2, pcall(visit)))]]
      end)

      it("keep the extensions in statements that only resemble it, and a spec's own search path", function()
        changes_nothing [[
          local host = visit()
          for _, sql in ipairs {
            "CREATE TABLE customers (drop text, type int, a citext DEFAULT 'drop table x')",
            "ALTER TABLE customers DROP type, ADD COLUMN b citext", 'ALTER TABLE IF EXISTS "customers" ADD c citext',
            "CREATE INDEX ON customers USING gin (drop gin_trgm_ops)",
            "CREATE TYPE pair AS (n int)", "ALTER TYPE pair ADD ATTRIBUTE a citext",
            "CREATE TEMP TABLE brief (a citext) ON COMMIT DROP",
            "DO $$ BEGIN INSERT INTO customers (drop) VALUES ('drop table x'::citext); /* DROP TYPE t */ END $$",
            "DO $$ BEGIN EXECUTE 'ALTER TABLE customers DROP COLUMN b, ADD d citext'; END $$",
            "CREATE FUNCTION same(a citext) RETURNS bool LANGUAGE sql AS $$ SELECT a = 'DROP TABLE x' $$",
            "COMMENT ON FUNCTION same(citext) IS 'x'", "GRANT EXECUTE ON FUNCTION same(citext) TO PUBLIC",
          } do host:query(sql) end
          assert.equal(1, #host:query "SELECT 1 WHERE same('drop table X')")
          host:query "DROP FUNCTION same(public.citext)"
          host:query "CREATE FUNCTION public.shared() RETURNS void LANGUAGE sql AS 'DROP TABLE IF EXISTS missing'"
          assert.same({ {} }, host:query "SELECT proconfig FROM pg_proc WHERE oid = 'public.shared'::regproc")
          host:query "DROP FUNCTION public.shared"
          host:query "SET search_path = pg_catalog, public"
          host:query "DROP TABLE IF EXISTS missing"
          assert.same({ { search_path = "pg_catalog, public" } }, host:query "SHOW search_path")]]
      end)
    end)

    it("work again after a run has lost its connections, and another has dropped its schemas", function()
      write_spec(app, [[
        visit():close()
        io.open("ready", "w"):close()
        local ffi = require "ffi"
        ffi.cdef "int usleep(unsigned);"
        while not io.open "continue" do ffi.C.usleep(20000) end
        local host = visit()
        host:query "SELECT 'a'::citext"
        assert.matches('relation "people" does not exist', fails(host, "DELETE FROM people"), 1, true)]])
      local run = app:start("test", "--database", url)
      process.wait_until(function() return app:read "ready" end, 60, "the first host", run)
      app.db:query(("SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE usename = '%s'")
        :format(app.db.database))
      app:write("spec/b.lua", 'it("holds", function() require "moontide.testing".database() end)')
      process.wait_until(function()
        app:ok("test", "--database", url, "spec/b.lua")
        return #scratch_names(app) == 0
      end, 60, "the end of the schemas")
      app:write("continue", "")
      assert.equal(0, run:wait(60).code)
      assert.same({}, scratch_names(app))
    end)

    it("hide a table that the application creates during a spec", function()
      passes(([[
        local host = visit()
        local other = testing.host { database = %q, schema = { prefix = "other_" } }
        other:query "CREATE TABLE late (n int)"
        assert.matches('relation "late" does not exist', fails(host, "SELECT * FROM late"), 1, true)
        other:query "DROP FUNCTION purge"
        other:query "ALTER TABLE people DROP COLUMN mood CASCADE"
        other:query "DROP TYPE mood"]]):format(app.db.url))
    end)

    it("are left out if a function of the application cannot be hidden", function()
      app.db:execute [[CREATE SCHEMA private; CREATE EXTENSION hstore SCHEMA private;
        CREATE FUNCTION odd(private.hstore) RETURNS int LANGUAGE sql AS 'SELECT 1';]]
      passes [[assert.matches("does not exist", fails(visit(), "SELECT 'a'::citext"))]]
    end)

    it("do not lead the URL of a dropped schema to the application's tables", function()
      app:ok("schema", "upgrade")
      passes 'local file = io.open("url", "w"); file:write(visit().database); file:close()'
      assert.matches("none of these schemas", app:fails(69, "--database", app:read "url", "status"))
    end)

    it("work in diff", function()
      app:write("door.sql", "CREATE TABLE IF NOT EXISTS door (who citext PRIMARY KEY);")
      app:ok("append", { stdin = '{"aggregate_type":"member","aggregate_id":"M-1","type":"Came","payload":{}}' })
      app:ok("run", "--until-idle")
      app:ok("diff", "door")
      app.db:execute 'CREATE COLLATION cc FROM "C"'
      app:write("door.sql", "CREATE TABLE IF NOT EXISTS door (who citext PRIMARY KEY); COMMENT ON COLLATION cc IS 'x';")
      assert.matches('collation "cc" .* does not exist', app:moontide("diff", "door").err)
      assert.same({}, scratch_names(app))
    end)
  end)
end)
