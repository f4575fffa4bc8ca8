-- Consumers that run queries share one transaction, and see what they would see alone.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local testing = require "moontide.testing"

-- A payload names statements for a consumer to run before its query, and may replace that query.
local SCRIPT = [[
local m = require "moontide"
local ran = {}
local function work(name, event, ctx)
  local asked, id = event.payload[name] or {}, event.position
  ran[id] = (ran[id] or "") .. name
  if asked.first then ctx:execute(asked.first) end
  if asked.second then
    ctx:query "SELECT count(*) AS v FROM seen"
    ctx:update(asked.second)
  end
  local query, saw = asked.query or "SELECT count(*) AS v FROM seen WHERE id = " .. id, nil
  assert(ctx:try(function() saw = ctx:query(query)[1].v end))
  assert(not asked.fail, "asked to fail")
  ctx:execute("INSERT INTO seen VALUES (?, ?, ?, ?)", name, id, tostring(saw), ran[id])
end
local function consumer(name)
  local options = { retry = { attempts = 1 }, on_error = "dead_letter",
    on = { Added = function(event, ctx) work(name, event, ctx) end } }
  if "KIND" == "listener" then options.start = "beginning" end
  return m.KIND(name)(options)
end
return { consumer "a", consumer "b", consumer "c" }
]]

dialect.each(function(database)
  for _, kind in ipairs { "sql_projection", "listener" } do
    describe(kind .. "s that run queries", function()
      local app, host, last
      local SHARES = (database.oracle or database.jdbc) and 0 or 1 -- there, each commits separately

      local function dead_letters()
        local names = {}
        for i, letter in ipairs(host:dead_letters()) do names[i] = letter.consumer end
        return names
      end

      local function column(name)
        local values = {}
        for _, row in ipairs(host:query("SELECT * FROM seen WHERE id = ?", last)) do values[row.name] = row[name] end
        return values
      end

      -- Returns what each consumer saw, and the number of shared commits.
      local function append(payload)
        local before = host.core:counts()
        last = host:append("order", "k", { type = "Added", payload = payload or {} })[1].position
        host:run { failures = true }
        return column "saw", host.core:counts() - before
      end

      local function start(...)
        app = application.new { database = database, config = "partitions = 2" }
        app:write("handlers/all.lua", (SCRIPT:gsub("KIND", kind)))
        app.db:execute "CREATE TABLE seen (name VARCHAR(9), id BIGINT, saw VARCHAR(40), ran VARCHAR(40))"
        for _, statement in ipairs { ... } do app.db:command(statement) end
        host = testing.host { app = app:file ".", database = app.db.url }
        app:on_close(function() host:close() end)
        host.core:live()
        append() -- a consumer's first page has a transaction of its own
      end

      after_each(function() app:close() end)

      it("commit together, and each sees the rows of those before it", function()
        start()
        assert.same({ { a = "0", b = "1", c = "2" }, SHARES }, { append() })
        assert.equal("abc", column("ran").c)
      end)

      it("do not see the progress of a later consumer before its rows", function()
        start()
        local query = "SELECT count(*) AS v FROM CONSUMER_CHECKPOINTS k JOIN CONSUMERS c ON c.id = k.consumer_id \z
          WHERE c.consumer_name = 'c' AND k.position > " .. last
        assert.same({ { a = "0", b = "1", c = "2" }, SHARES }, { append { a = { query = query } } })
      end)

      it("charge a handler's error to its consumer alone", function()
        start()
        assert.same({ a = "0", c = "1" }, (append { b = { fail = true } }))
        assert.same({ "b" }, dead_letters())
      end)

      it("keep no row that a failed handler wrote before or after a query", function()
        start()
        local lost = "INSERT INTO seen VALUES ('lost', 0, '', '')"
        assert.same({ a = "0", c = "1" }, (append { b = { first = lost, second = lost, fail = true } }))
        assert.same({}, host:query "SELECT name FROM seen WHERE id = 0")
        assert.same({ "b" }, dead_letters())
      end)

      it("run no handler of a consumer that another process has paused", function()
        start()
        app.db:command "UPDATE CONSUMERS SET state = 'PAUSED' WHERE consumer_name = 'b'"
        assert.same({ a = "0", c = "1" }, (append()))
        if kind == "listener" then assert.equal("ac", column("ran").c) end
      end)

      if database.name == "postgres" or database.name == "mysql" then
        it("release the locks of the others during a slow query, which uses no attempt", function()
          start()
          local sleep = database.name == "postgres" and "length(concat(pg_sleep(1)))" or "SLEEP(1)"
          local slow = { query = ("SELECT 7 + %s AS v"):format(sleep) }
          assert.same({ { a = "0", b = "7", c = "2" }, 0 }, { append { b = slow } })
          assert.same({}, dead_letters())
        end)
      end

      if database.name ~= "postgres" then return end -- only its transactions keep settings and defer triggers

      it("do not see a setting that another's routine has made for the transaction", function()
        start "CREATE FUNCTION enter() RETURNS text LANGUAGE sql AS $$ SELECT set_config('app.tenant', 'x', true) $$"
        local query = "SELECT coalesce(current_setting('app.tenant', true), '') AS v"
        assert.same({ { a = "x", b = "", c = "2" }, 0 },
          { append { a = { first = "SELECT enter()", query = query }, b = { query = query } } })
      end)

      for _, how in ipairs { "query", "first" } do
        it("find an earlier consumer's row before now(), which is in their " .. how .. " statement", function()
          start("ALTER TABLE seen ADD at timestamptz DEFAULT now()", "CREATE TABLE notes (v bigint)")
          local earlier = "SELECT count(*) AS v FROM seen WHERE at < NOW() AND id > " .. last
          local b = how == "query" and { query = earlier }
            or { first = "INSERT INTO notes " .. earlier, query = "SELECT v FROM notes" }
          assert.same({ a = "0", b = "1", c = "2" }, (append { b = b }))
          assert.same({}, dead_letters())
          assert.same({ a = "0", b = "1", c = "2" }, (append()))
          assert.equal("abc", column("ran").c)
        end)
      end

      it("share beside a name that only contains now", function()
        start()
        assert.same({ { a = "0", b = "7", c = "2" }, 1 }, { append { b = { query = "SELECT 7 AS v, 1 AS known" } } })
      end)

      it("see the work of another's deferred trigger", function()
        start("CREATE TABLE notes (n integer)", "CREATE FUNCTION twice() RETURNS trigger LANGUAGE plpgsql AS \z
          $$ BEGIN UPDATE notes SET n = 2 * n; RETURN NULL; END $$", "CREATE CONSTRAINT TRIGGER twice AFTER INSERT \z
          ON notes INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION twice()")
        assert.same({ { a = "0", b = "42", c = "2" }, 0 },
          { append { a = { first = "INSERT INTO notes VALUES (21)" }, b = { query = "SELECT n AS v FROM notes" } } })
      end)

      it("share beside ordinary routines, triggers and deferred foreign keys", function()
        start("CREATE TABLE notes (transaction_id integer PRIMARY KEY, local_id integer REFERENCES notes INITIALLY \z
          DEFERRED)", "CREATE FUNCTION touch() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN UPDATE notes \z
          SET local_id = NULL; UPDATE notes SET transaction_id = 1; RETURN NULL; END $$",
          "CREATE TRIGGER touch AFTER INSERT ON seen FOR EACH ROW EXECUTE FUNCTION touch()")
        assert.same({ { a = "0", b = "1", c = "2" }, 1 }, { append() })
      end)

      it("wait for a locked row alone, without an error in ctx:try or a lost attempt #wide", function()
        start("CREATE TABLE notes (n integer)", "INSERT INTO notes VALUES (7)")
        local held = app.db:hold "BEGIN; SELECT 1 FROM notes FOR UPDATE;"
        finally(function() held.release() end)
        assert.same({ a = "0", c = "1" }, (append { b = { query = "SELECT n AS v FROM notes FOR UPDATE" } }))
        held.commit()
        held = { release = function() end }
        process.wait_until(function()
          host:run()
          return column("saw").b
        end, 30)
        assert.same({ "7", {} }, { column("saw").b, dead_letters() })
      end)
    end)
  end
end)
