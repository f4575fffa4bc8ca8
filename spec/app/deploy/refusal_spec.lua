-- A deployment that fails after its plan leaves nothing that could break the running scripts.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"

local NOTES = "CREATE TABLE IF NOT EXISTS notes (n INT);"
local STRICTER = NOTES .. [[CREATE UNIQUE INDEX one_note ON notes (n);
  UPDATE notes SET n = 7; -- and; a comment
  CREATE VIEW noted AS SELECT n FROM notes;
  CREATE TABLE IF NOT EXISTS a_parent (id INT PRIMARY KEY);
  INSERT INTO a_parent VALUES (1);
  CREATE TABLE IF NOT EXISTS b_child (id INT, FOREIGN KEY (id) REFERENCES a_parent (id));]]
local ON = 'on = { Paid = function(_, ctx) ctx:execute "INSERT INTO notes VALUES (1)" end }'
local BROKEN = ', m.listener "z" { start = "now", tables = "broken.sql", on = { Paid = function() end } }'

local TYPED = [[, m.event_type "Due" { store = "typed", recorded = true, fields = { n = m.types.integer() } },
  m.schedule "daily" { cron = "0 3 * * *", emit = "Tick" }]]

local function counter(name, former)
  return (', m.projection %q { renamed_from = %s, fields = { n = m.types.integer() }, \z
    on = { Paid = function(s) s.n = (s.n or 0) + 1 end } }'):format(name, former and ("%q"):format(former))
end

local function listener(key)
  return ('m.listener "c" { start = "beginning", tables = "c.sql", key = function() return %q end, %s }')
    :format(key, ON)
end

local function projection(emptied)
  return ([[m.sql_projection "c" { on_change = "rebuild", tables = "c.sql", %s,
    reset = function(ctx) ctx:execute "DELETE FROM %s" end }]]):format(ON, emptied)
end

dialect.each(function(database)
  local app, host

  local function write(declarations, sql)
    app:write("handlers/c.lua", 'local m = require "moontide"\nreturn { ' .. declarations .. " }")
    app:write("c.sql", sql)
  end

  local function copy(name, query)
    return ("CREATE TABLE IF NOT EXISTS %s AS " .. (database.jdbc and "(%s) WITH DATA" or "%s")):format(name, query)
  end

  local function pay(notes)
    app:append { { type = "Paid" } }
    await.value(host, app.db, "SELECT count(*) FROM notes", notes)
  end

  local function start(declarations)
    write(declarations, NOTES)
    app:write("broken.sql", "CREATE INDEX nowhere ON missing (n);")
    host = await.running(app, "run", "--workers", "1")
    pay "1"
  end

  local function unchanged(action)
    local function stored()
      return { app.db:tables(), app.db:value "SELECT sum(n) FROM notes",
        app.db:value "SELECT count(*) FROM MOONTIDE_RELEASES" }
    end
    local before = stored()
    action()
    assert.same(before, stored())
  end

  local function refused(code, ...)
    local words = { ... }
    unchanged(function() assert.matches("missing", app:expect(code, unpack(words)).err:lower()) end)
  end

  before_each(function()
    app = application.new { database = database, config = [[partitions = 4, reload = { watch = false },
      lease = { heartbeat = "200ms", rebalance = "200ms" }]] }
  end)
  after_each(function() app:close() end)

  describe("a refused deployment", function()
    it("undoes the other tables files and query tables if a file fails", function()
      start(listener "a")
      write(listener "a" .. ', m.projection "d" { on = { Paid = function() end } }' .. BROKEN, STRICTER)
      refused(78, "reload")
      refused(78, "deploy")
      pay "2"
    end)

    it("undoes the tables file if the trial of a rebuild fails", function()
      start(projection "notes")
      write(projection "missing", STRICTER)
      refused(3, "reload")
      refused(3, "deploy")
      refused(1, "rebuild", "c")
      pay "2"
    end)

    it("creates no table of a typed event, although a file can use it", function()
      start(listener "a")
      local sql = NOTES .. "SELECT 1 FROM typed_due;"
      write(listener "a" .. TYPED .. BROKEN, sql)
      refused(78, "reload")
      refused(78, "deploy")
      write(listener "a" .. TYPED, sql)
      app:ok "reload"
    end)

    it("undoes the files and the renamed tables if a rename fails", function()
      local before = listener "a" .. counter "p" .. counter "q"
      start(before)
      await.value(host, app.db, "SELECT count(*) FROM p, q", "1")
      app.db:execute "CREATE UNIQUE INDEX no_copy ON CONSUMERS (shape_digest)" -- a rename copies the row
      write(listener "a" .. counter("r", "p") .. counter("s", "q") .. TYPED, STRICTER)
      unchanged(function() assert.not_equal(0, app:moontide("reload").code) end)
      pay "2"
      write(before, NOTES)
      app:ok "deploy"
      await.value(host, app.db, "SELECT p.n + q.n FROM p, q", "4")
    end)

    it("keeps the former name if a file takes the new one, or its rows fail", function()
      start(listener "a" .. counter "p")
      write(listener "a" .. counter("missing", "p"), STRICTER .. "CREATE TABLE missing (n INT);")
      refused(3, "reload")
      write(listener "a" .. counter("r", "p"), STRICTER .. "INSERT INTO missing VALUES (1);")
      refused(78, "reload")
      pay "2"
      await.value(host, app.db, "SELECT n FROM p", "2")
    end)

    it("leaves no table of a side-by-side rebuild", function()
      start(listener "a" .. counter "p")
      local rebuilt = listener "a" .. counter "p":gsub("fields", 'on_change = "side-by-side", revision = 2, %0')
      write(rebuilt .. BROKEN, NOTES)
      refused(78, "reload")
      write(rebuilt, NOTES)
      app:ok "reload"
    end)

    it("returns a consumer with a new key to the running scripts", function()
      start(listener "a")
      write(listener "b" .. BROKEN, NOTES)
      refused(78, "reload")
      pay "2"
    end)
  end)

  it("runs a statement before the objects that depend on its rows", function()
    start(listener "a")
    pay "2"
    write(listener "a", NOTES .. [[DELETE FROM notes; CREATE UNIQUE INDEX one_note ON notes (n);
      INSERT INTO notes VALUES (LENGTH('a;b'));]] .. copy("copied", "SELECT n FROM notes"))
    app:ok "reload"
    assert.equal("3", app.db:value "SELECT n FROM copied")
  end)

  it("is told by the plan that a SQL projection's table lacks a column for its rebuild", function()
    start(projection "notes")
    write(projection "notes", "CREATE TABLE IF NOT EXISTS notes (n INT, missing INT);")
    assert.matches("cannot%-rebuild %(refuse%)[^\n]*lacks the column missing", app:expect(3, "plan").out)
    refused(3, "reload")
  end)

  if database.name == "sqlite" then
    it("keeps the previous scripts after an interruption, and completes it at the next deployment", function()
      start(listener "a")
      app.db:execute "CREATE TRIGGER fault BEFORE INSERT ON MOONTIDE_STATE BEGIN SELECT RAISE(ABORT, 'no'); END"
      write(listener "a" .. counter "p", NOTES)
      assert.matches("the deployment was interrupted", app:moontide("reload").err)
      pay "2"
      app.db:execute "DROP TRIGGER fault"
      app:ok "deploy"
      await.value(host, app.db, "SELECT n FROM p", "2")
    end)
  end

  if database.name == "mysql" then
    it("finds a lock that prevents a rename before it creates anything #slow", function()
      start(listener "a" .. counter "p")
      write(listener "a" .. counter("r", "p"), STRICTER)
      local reader = app.db:hold "BEGIN; SELECT * FROM p;"
      unchanged(function() assert.matches("deploy again later", app:expect(3, "reload").err) end)
      reader.commit()
    end)
  end

  if database.name ~= "postgres" then return end

  it("rebuilds with a type that the trial has created and rolled back", function()
    start(projection "notes")
    write(projection "notes":gsub('"INSERT INTO notes VALUES %(1%)"', '("INSERT INTO moods VALUES (?)", "good")'),
      NOTES .. "CREATE TYPE mood AS ENUM ('good'); CREATE TABLE moods (m mood);")
    app:ok "reload"
    await.value(host, app.db, "SELECT count(*) FROM moods", "1")
    assert.not_matches("cache lookup", host:err())
  end)

  it("registers one projection if its former and its new name first start together", function()
    app:append { { type = "Paid" } }
    app.db:execute(NOTES .. [[CREATE TABLE gate (); CREATE FUNCTION wait() RETURNS trigger LANGUAGE plpgsql
      AS 'BEGIN PERFORM FROM gate; RETURN NULL; END'; CREATE CONSTRAINT TRIGGER wait AFTER INSERT ON consumers
      INITIALLY DEFERRED FOR EACH ROW EXECUTE FUNCTION wait()]])
    local gate, hosts = app.db:hold "BEGIN; LOCK TABLE gate;", {}
    for i, head in ipairs { '"c" {', '"d" { renamed_from = "c",' } do
      write(("m.sql_projection %s %s }"):format(head, ON), "")
      hosts[i] = app:start("run", "--until-idle")
      await.state(hosts[i], "its registration", function() return app:count "pg_locks WHERE NOT granted" >= i end)
    end
    gate.commit()
    for _, one in ipairs(hosts) do one:wait() end
    assert.same({ 1, 1 }, { app:count "consumers", app:count "notes" })
  end)
end)
