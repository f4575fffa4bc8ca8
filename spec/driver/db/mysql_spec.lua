-- Rules that need other means on MySQL than on MariaDB. They hold on both servers.
-- See also plan_spec.lua for query plans, and mysql_session_test.c for idle sessions.
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local outage = require "spec.support.outage"

dialect.only("mysql", function(database)
  local app

  before_each(function() app = application.new { database = database } end)
  after_each(function() app:close() end)

  -- Runs a handler for each event, and returns the dead letters' reasons.
  local function handle(body, events, ddl)
    app:write("t.sql", "CREATE TABLE IF NOT EXISTS t (k VARCHAR(20) PRIMARY KEY, n INTEGER);" .. (ddl or ""))
    app:write("handlers/p.lua", ([[return require("moontide").sql_projection "p" { tables = { mysql = "t.sql" },
      on_error = "dead_letter", retry = { attempts = 1 },
      on = { ["thing.Happened"] = function(event, ctx) %s end } }]]):format(body))
    app:append(events or { {} })
    app:moontide("run", "--until-idle")
    assert.equal(app:count(), app:json("status", "p").consumers[1].position)
    return app.db:value "SELECT failure_reason FROM CONSUMER_UNDELIVERED_MESSAGES ORDER BY message_position"
  end

  it("the server decides the printed dialect, but not ctx.dialect", function()
    assert.equal(database.sql_dialect, app:json("schema", "print").dialect)
    assert.matches("nopad_bin", app:ok("schema", "print", "--dialect", "mysql"))
    assert.not_matches("nopad_bin", app:ok("schema", "print", "--dialect", "mysql8"))
    local offline = app:expect(0, "schema", "print", "--database", "mysql:///d?socket=missing")
    assert.matches("nopad_bin", offline.out)
    assert.matches("assuming --dialect mysql", offline.err, 1, true)
    assert.equal("", handle 'assert(ctx.dialect == "mysql")')
  end)

  for _, method in ipairs { "update", "execute" } do
    it(("limits.time interrupts a write by ctx:%s"):format(method), function()
      app:configure 'limits = { time = "300ms" }'
      assert.matches("time", handle(([[ctx:update "INSERT INTO t VALUES ('a', 1)"
        ctx:%s "UPDATE t SET n = SLEEP(600)"]]):format(method)))
      assert.equal("0", app.db:value "SELECT count(*) FROM t FOR UPDATE")
    end)
  end

  -- A function that raises the error while table `broken` has a row.
  local function break_with(code)
    app.db:execute(([[CREATE TABLE broken (n INTEGER); INSERT INTO broken VALUES (1);
      DELIMITER //
      CREATE FUNCTION fragile() RETURNS INTEGER READS SQL DATA BEGIN
        IF EXISTS (SELECT 1 FROM broken) THEN SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = %d; END IF;
        RETURN 1;
      END //]]):format(code))
  end

  it("a sort that exceeds sort_buffer_size fails its message", function()
    break_with(1038)
    assert.matches("(1038)", handle 'ctx:query "SELECT fragile() AS n"', 1, true)
  end)

  for _, code in ipairs { 3572, 3101 } do
    it(("error %d repeats the transaction, like a deadlock #slow"):format(code), function()
      break_with(code)
      assert.matches("^conflict: %d+ times in a row", handle 'ctx:query "SELECT fragile() AS n"')
    end)
  end

  for _, code in ipairs { 3989, 3100 } do
    it(("error %d uses no attempt #slow"):format(code), function()
      break_with(code)
      assert.equal("", handle "")
      app:write("handlers/q.lua", [[return require("moontide").sql_projection "q" { on_error = "dead_letter",
        retry = { attempts = 1 }, on = { ["thing.Happened"] = function(_, ctx)
          ctx:query "SELECT fragile() AS n"
          ctx:execute "INSERT INTO t VALUES ('a', 1)"
        end } }]])
      local host = app:start("run", "--workers", "1")
      await.logged(host, ("(%d)"):format(code))
      app.db:execute "DELETE FROM broken"
      outage.await(host, function() return app:count "t" == 1 end)
      assert.equal(0, app:count "CONSUMER_UNDELIVERED_MESSAGES")
    end)
  end

  it("a parameter can change its type between executions", function()
    assert.equal("", handle [[
      for _, value in ipairs { 5, "five", 0.5, "six", 6 } do
        assert(ctx:query("SELECT ? AS v", value)[1].v == value)
        ctx:execute("INSERT INTO t VALUES (?, 1)", value)
      end
      for _, value in ipairs { 5, "five" } do assert(#ctx:query("SELECT k FROM t WHERE k = ?", value) == 1) end]])
    assert.equal("0.5\n5\n6\nfive\nsix", app.db:value "SELECT k FROM t ORDER BY k")
  end)

  it("a handler cannot write a host table after WITH or a subquery", function()
    local events = {}
    for i, sql in ipairs {
      "WITH x AS (SELECT 1) UPDATE EVENT_STORE SET event_revision = 9",
      "WITH RECURSIVE x (a) AS (SELECT 1 WHERE 1), y AS (SELECT 2) DELETE FROM EVENT_STORE",
      "UPDATE (SELECT 1 FROM DUAL WHERE 1) x, EVENT_STORE SET event_revision = 9",
      "UPDATE (SELECT 1) returning, EVENT_STORE SET event_revision = 9",
    } do
      events[i] = { aggregate_id = "A" .. i, payload = ('{"sql": "%s"}'):format(sql) }
    end
    local reasons = handle([[ctx:query "WITH x AS (SELECT id FROM EVENT_STORE) SELECT REPLACE(id, '-', '') FROM x"
      ctx:update(event.payload.sql)]], events)
    assert.equal(4, select(2, reasons:gsub("EVENT_STORE may only be read", "")), reasons)
    assert.equal("4|0", app.db:value "SELECT count(*), max(event_revision) FROM EVENT_STORE")
  end)

  it("a tables file can create indexes and views with IF NOT EXISTS", function()
    handle([[ctx:upsert("t", { k = "a" }, { n = 1 })]], nil,
      "CREATE UNIQUE INDEX IF NOT EXISTS by_n ON t (n); CREATE VIEW IF NOT EXISTS v AS SELECT n FROM t;")
    app:ok("run", "--until-idle")
    assert.equal("1", app.db:value "SELECT v.n FROM v, t FORCE INDEX (by_n)")
  end)

  it("a tables file can create full-text and spatial indexes", function()
    handle([[ctx:execute "INSERT INTO places VALUES ('quiet harbour', POINT(1, 2))"]], nil, [[
      CREATE TABLE IF NOT EXISTS places (note TEXT, spot POINT NOT NULL);
      CREATE FULLTEXT INDEX IF NOT EXISTS by_note ON places (note);
      CREATE SPATIAL INDEX IF NOT EXISTS by_spot ON places (spot);]])
    app:ok("run", "--until-idle")
    assert.equal("1", app.db:value "SELECT count(*) FROM places WHERE MATCH (note) AGAINST ('harbour')")
    assert.equal("1", app.db:value "SELECT count(*) FROM places USE INDEX (by_spot)")
  end)

  it("a long field can be unique", function()
    app:write("handlers/q.lua", [[local m = require "moontide"
      return m.projection "q" { fields = { note = m.types.bytes { unique = true } }, on_error = "dead_letter",
        retry = { attempts = 1 },
        on = { ["thing.Happened"] = function(s, e) s.note = ("A"):rep(5000 + e.payload.n) end } }]])
    for i, n in ipairs { 0, 4, 0 } do
      app:append { { aggregate_id = "A" .. i, payload = ('{"n": %d}'):format(n) } }
      app:moontide("run", "--until-idle")
    end
    assert.equal(2, app:count "q")
    assert.equal(1, #app:json("dead-letters", "list").messages)
  end)

  it("moontide_append keeps the bytes of payload and metadata", function()
    local payloads = { '{"b":1.10,"a":1e2, "b" : [ ]}', "null", ("1234567890"):rep(40),
      '["é", ", ", "\\"}],", "\\\\"]' }
    local metadata, events, rows = '{ "z":1.0,"payload":{} }', {}, {}
    for i, payload in ipairs(payloads) do
      events[i] = ('{ "metadata":%s,\n"payload" :\t%s , "type":"e" }'):format(metadata, payload)
      rows[i] = payload .. "|" .. metadata
    end
    app:ok("schema", "upgrade")
    app.db:execute(("CALL moontide_append('t', 'a', 'any', '[%s]')"):format(table.concat(events, " , ")))
    assert.equal(table.concat(rows, "\n"),
      app.db:value "SELECT payload, metadata FROM EVENT_STORE ORDER BY sequence_no")
  end)
end)
