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
      assert.same({}, scratch_names(app))
    end)
  end)
end)
