-- The SQL of handlers and triggers has a transaction of its own, so neighbours do not change its result.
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

      it("commit separately, and each sees the rows of those before it", function()
        start()
        assert.same({ { a = "0", b = "1", c = "2" }, 0 }, { append() })
        assert.equal("abc", column("ran").c)
      end)

      it("do not see the progress of a later consumer before its rows", function()
        start()
        local query = "SELECT count(*) AS v FROM CONSUMER_CHECKPOINTS k JOIN CONSUMERS c ON c.id = k.consumer_id \z
          WHERE c.consumer_name = 'c' AND k.position > " .. last
        assert.same({ { a = "0", b = "1", c = "2" }, 0 }, { append { a = { query = query } } })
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
        it("use no attempt for a slow query", function()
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


      it("see the work of another's deferred trigger", function()
        start("CREATE TABLE notes (n integer)", "CREATE FUNCTION twice() RETURNS trigger LANGUAGE plpgsql AS \z
          $$ BEGIN UPDATE notes SET n = 2 * n; RETURN NULL; END $$", "CREATE CONSTRAINT TRIGGER twice AFTER INSERT \z
          ON notes INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION twice()")
        assert.same({ { a = "0", b = "42", c = "2" }, 0 },
          { append { a = { first = "INSERT INTO notes VALUES (21)" }, b = { query = "SELECT n AS v FROM notes" } } })
      end)

      it("wait for a locked row alone, without an error in ctx:try or a lost attempt #wide", function()
        start("CREATE TABLE notes (n integer)", "INSERT INTO notes VALUES (7)")
        local held = app.db:hold "BEGIN; SELECT 1 FROM notes FOR UPDATE;"
        finally(function() held.release() end)
        assert.error_matches(function() append { b = { query = "SELECT n AS v FROM notes FOR UPDATE" } } end,
          "'b': canceling statement due to lock timeout")
        assert.same({ a = "0", c = "1" }, column "saw")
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

dialect.only("postgres", function(database)
  describe("consumers that only write", function()
    local app, host

    local function start(declarations, ...)
      app = application.new { database = database, config = "partitions = 2" }
      app:write("handlers/all.lua", [[local m = require "moontide"
        local function writer(name) return m.listener(name) { start = "beginning", on = { Added = function(_, ctx)
          ctx:execute("INSERT INTO notes (name) VALUES (?)", name) end } } end
        local function emitter(name) return m.listener(name) { start = "beginning", on = { Added = function(_, ctx)
          ctx:emit("Seen", {}) end } } end
        local function keyed(name) return m.projection(name) { on = { Added = function(state, event)
          state.at = event.position end } } end
        return { ]] .. declarations .. "}")
      app:ok("run", "--until-idle")
      app.db:execute "CREATE TABLE notes (name text, at timestamptz DEFAULT now(), wait text DEFAULT \z
        current_setting('lock_timeout')); CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql AS \z
        $$ BEGIN INSERT INTO notes (name) VALUES (TG_TABLE_NAME); RETURN NULL; END $$"
      for _, name in ipairs { ... } do
        app.db:execute(("CREATE TRIGGER note AFTER INSERT ON %s FOR EACH ROW EXECUTE FUNCTION note()"):format(name))
      end
      host = testing.host { app = app:file ".", database = app.db.url }
      app:on_close(function() host:close() end)
      host.core:live()
    end

    -- Returns the number of commits on the shared path for the last event.
    local function append_some()
      local before
      for n = 1, 4 do
        before = host.core:counts()
        host:append("order", "k" .. n, { type = "Added" })
        host:run()
      end
      return host.core:counts() - before
    end

    after_each(function() app:close() end)

    for name, case in pairs {
      statements = { 'writer "a", writer "b"' },
      ["triggers on read models"] = { 'keyed "a", keyed "b"', "a", "b" },
      ["triggers on events"] = { 'emitter "a", emitter "b"', "EVENT_CAPTURE_RECORDS" },
    } do
      it("give their " .. name .. " their own time, and the lock timeout that they would have alone", function()
        start(unpack(case))
        assert.equal(1, append_some())
        assert.same({ { times = 8, brief = 0 } }, host:query "SELECT count(DISTINCT at) AS times, \z
          count(*) FILTER (WHERE wait::interval BETWEEN '1 ms' AND '100 ms') AS brief FROM notes")
      end)
    end

    it("share a transaction without triggers", function()
      start 'keyed "a", keyed "b"'
      append_some()
      assert.same({ { n = 1 } }, host:query "SELECT count(*) AS n FROM a JOIN b USING (read_model_id) \z
        WHERE read_model_id = 'k4' AND a.xmin = b.xmin")
    end)
  end)
end)
