-- Sources in databases that have no driver, on real H2 and HSQLDB servers.
local await = require "spec.support.await"
local cluster = require "spec.support.cluster"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local source = require "spec.support.source"

local STORE = 'database = "shop", layout = "moontide", '
local ODBC = "odbc:Driver={PostgreSQL Unicode};Server=127.0.0.1;Port=%d;Database=%s;UID=%s;PWD=%s"

local function url_of(scheme)
  return function(server, user, password)
    return ("%s://%s:%s@127.0.0.1:%d/%s"):format(scheme, user, password, server.port, server.database)
  end
end

local function odbc_url(server, user, password)
  return ODBC:format(server.port, server.database, user, password)
end

local function h2(settings)
  return function(app) return cluster.h2(app, settings) end
end

local KINDS = {
  { name = "H2", start = h2 "MODE=PostgreSQL", url = url_of "h2", id = "UUID" },
  { name = "H2 with lowercase names", start = h2 "MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE", url = url_of "h2",
    id = "UUID" },
  { name = "HSQLDB", start = cluster.hsqldb, url = url_of "hsqldb", id = "VARCHAR(36)", is_hsqldb = true },
  { name = "HSQLDB through ODBC", start = cluster.hsqldb, url = odbc_url, id = "VARCHAR(36)", is_hsqldb = true },
}

local function event_table(name, id_type)
  return ([[CREATE TABLE %s (global_position BIGINT NOT NULL, id %s PRIMARY KEY,
      aggregate_type VARCHAR(255) NOT NULL, aggregate_id VARCHAR(255) NOT NULL, sequence_no BIGINT NOT NULL,
      event_type VARCHAR(255) NOT NULL, event_revision INT DEFAULT 0 NOT NULL, payload CLOB NOT NULL, metadata CLOB,
      occurred_at TIMESTAMP DEFAULT CURRENT_TIMESTAMP NOT NULL, partition_key SMALLINT NOT NULL,
      UNIQUE (aggregate_id, sequence_no));
    CREATE INDEX %s_position ON %s (global_position);]]):format(name, id_type, name, name)
end

local BOOKKEEPING = [[
  CREATE TABLE EVENT_STORE_GLOBAL_POSITION (id TINYINT NOT NULL PRIMARY KEY, val BIGINT NOT NULL);
  INSERT INTO EVENT_STORE_GLOBAL_POSITION VALUES (1, 0);
  CREATE TABLE HIGH_WATER_MARK_STORE (topic_name VARCHAR(255) PRIMARY KEY, high_water_mark BIGINT NOT NULL,
    topic_start BIGINT DEFAULT 0 NOT NULL, pending_end BIGINT, pending_horizon BIGINT, lease_owner VARCHAR(255),
    lease_expires_at TIMESTAMP WITH TIME ZONE);
  INSERT INTO HIGH_WATER_MARK_STORE (topic_name, high_water_mark) VALUES ('event-store', 0);]]

--- Returns the transaction that appends an event with the number `n`. `key` and `options.payload` are SQL.
local function append(key, n, options)
  options = options or {}
  return ([[SET AUTOCOMMIT FALSE; UPDATE EVENT_STORE_GLOBAL_POSITION SET val = val + 1;
    INSERT INTO %s (global_position, id, aggregate_type, aggregate_id, sequence_no, event_type, payload, occurred_at,
      partition_key) VALUES ((SELECT val FROM EVENT_STORE_GLOBAL_POSITION), '00000000-0000-7000-8000-%012d', 'Cart',
      %s, %d, 'Added', %s, TIMESTAMP '2026-03-04 05:06:07.123456', 0); %s;]]):format(options.table or "EVENT_STORE",
    n, key, n, options.payload or ([['{"n":%d}']]):format(n), options.ending or "COMMIT")
end

for _, kind in ipairs(KINDS) do
  describe("a source in " .. kind.name .. " #slow", function()
    local app, server
    -- H2 has TINYINT and BLOB only outside its PostgreSQL mode, to which the next connection returns.
    local all_types = kind.is_hsqldb and "" or "SET MODE REGULAR;"

    local function connect(url)
      app:configure(("databases = { shop = %q }, workers = 1, batch = 7"):format(url))
    end

    local function psql(name, sql)
      process.write_file(app:file(name), sql)
      return "psql", url_of "postgresql"(server, "app", "secret") .. "?sslmode=disable", "-Xq", "-v", "ON_ERROR_STOP=1",
        "-f", name
    end

    local function execute(...)
      local result = app:exec(psql("setup.sql", table.concat({ ... }, "\n")))
      assert(result.code == 0, result.err)
    end

    before_each(function()
      app = source.bare(dialect.sqlite())
      server = kind.start(app)
      execute(all_types, event_table("EVENT_STORE", kind.id), BOOKKEEPING)
      connect(kind.url(server, "app", "secret"))
      app:declare(STORE)
    end)

    after_each(function() app:close() end)

    it("reads a Moontide store exactly, and notices the tables that are not listed", function()
      -- The text has 7 UTF-16 units, so that a boundary between the pieces of a long value splits a character.
      local wide, text = [[U&'\00e9\D83D\DE00''?12']], "é😀'?12"
      execute(append("'A'", 1), append("'A'", 2, { ending = "ROLLBACK" }), append(wide, 3),
        append("'A'", 4, { payload = [['{"n":4,"text":"' || REPEAT(]] .. wide .. [[, 30000) || '"}']] }),
        append("'A'", 5, { payload = "'not JSON'" }), append("'A '", 6))
      app:drain()
      assert.same({ A = "1 4", ["A "] = "6", [text] = "3" }, app:seen())
      assert.matches("^4 row: the row's payload is not JSON[^;]*$", table.concat(app:letters(), ";"))
      local events = app:events("--topic", "table:shop")
      assert.equal("00000000-0000-7000-8000-000000000001", events[1].id)
      assert.equal("2026-03-04T05:06:07.123456Z", events[1].occurred_at)
      assert.is_true(text:rep(30000) == events[3].payload.text)
      assert.equal(1, #app:events("--topic", "table:shop", "--key", text))
      assert.equal("counter", app:topic().rule)
      assert.not_matches("index", app:moontide("status").out)

      execute(event_table("CART_EVENT", kind.id), append("'B'", 7, { table = "CART_EVENT" }))
      assert.matches("also has events in cart_event", app:moontide("run", "--until-idle").err:lower())
      app:declare(STORE .. 'table = { "public.EVENT_STORE", "CART_EVENT" }')
      app:drain()
      assert.equal("7", app:seen().B)
      app:ok("new", "adopted", "--from", kind.url(server, "app", "secret"))

      connect(kind.url(server, "app", "wrong-word"))
      local refused = app:moontide("run", "--until-idle")
      assert.not_equal(0, refused.code)
      assert.not_matches("wrong%-word", refused.out .. refused.err .. app:ok "check")
    end)

    it("reads a plain table with bytes, zoned times and gaps, given a rule", function()
      execute(all_types, [[CREATE TABLE events (seq INT PRIMARY KEY, stream VARCHAR(9), kind VARCHAR(9), body BLOB,
          created TIMESTAMP WITH TIME ZONE);]],
        [[INSERT INTO events VALUES (1, 'A', 'Added', X'7b226e223a317d', TIMESTAMP ]]
          .. (kind.is_hsqldb and "" or "WITH TIME ZONE ") .. [['2026-03-04 05:06:07+02:00');]],
        ("INSERT INTO events VALUES (3, 'A', 'Added', X'7b226e223a33%s7d', NULL);"):format(("09"):rep(20000)))
      local fields = [[database = "shop", table = "events",
        columns = { position = "seq", key = "stream", type = "kind", payload = "body", occurred_at = "created" }, ]]
      app:declare(fields)
      assert.matches("set settle", app:moontide("run", "--until-idle").err)
      app:declare(fields .. 'settle = "50ms"')
      app:start "run"
      app:await("A", "1 3")
      assert.matches("^2026%-03%-04T03:06:07", app:events("--topic", "table:shop")[1].occurred_at)
      execute "INSERT INTO events VALUES (2, 'A', 'Added', X'7b226e223a327d', NULL);"
      process.wait_until(function() return (app:letters()[1] or ""):find "^2 late" end, 30)
    end)

    it("checks the order of a stream without an index", function()
      execute [[CREATE TABLE events (seq INT PRIMARY KEY, stream VARCHAR(9), turn INT, kind VARCHAR(9), body CLOB);
        INSERT INTO events VALUES (1, 'A', 1, 'Added', '{"n":1}'), (2, 'A', 0, 'Added', '{"n":0}');]]
      app:declare [[database = "shop", table = "events", ordered = true, columns = { position = "seq", key = "stream",
        stream = "stream", sequence = "turn", type = "kind", payload = "body" }]]
      app:drain()
      assert.matches("^2 row: the row is out of order", app:letters()[1])
    end)

    it("applies each committed event once, while writers overlap and the host is killed", function()
      app:shorten_leases()
      local host, writers, expected = app:start "run", {}, {}
      for w = 1, 3 do
        local script, numbers = {}, {}
        for n = w * 100, w * 100 + 59 do
          script[#script + 1] = append(("'K%d'"):format(w), n, { ending = n % 5 == 0 and "ROLLBACK" or "COMMIT" })
          if n % 5 ~= 0 then numbers[#numbers + 1] = n end
        end
        expected["K" .. w] = table.concat(numbers, " ")
        writers[w] = app:launch(psql(w .. ".sql", table.concat(script, "\n")))
      end
      process.wait_until(function()
        local good, seen = pcall(app.seen, app)
        return good and next(seen)
      end, 30)
      host:signal_all "KILL"
      host:wait(30)
      app:start "run"
      for _, writer in ipairs(writers) do assert.equal(0, writer:wait(60).code, writer:err()) end
      for key, numbers in pairs(expected) do app:await(key, numbers) end
      assert.same({}, app:letters())
    end)

    it("makes a dead letter of a row with a very long key or type", function()
      execute(all_types, [[CREATE TABLE events (seq INT PRIMARY KEY, stream CLOB, kind VARCHAR(99999), body CLOB);
        INSERT INTO events VALUES (1, REPEAT('k', 70000), 'Added', '{"n":1}'), (2, 'A', REPEAT('t', 70000), '{"n":2}'),
          (3, 'A', 'Added', '{"n":3}');]])
      app:declare [[database = "shop", table = "events", ordered = true,
        columns = { position = "seq", key = "stream", type = "kind", payload = "body" }]]
      app:drain()
      assert.same({ A = "3" }, app:seen())
      assert.matches("^1 row: the row's key", app:letters()[1])
      if kind.is_hsqldb then assert.matches("^2 row: the row's type", app:letters()[2]) end
    end)

    if kind.is_hsqldb then
      it("needs only SELECT, and continues after a restart of the server", function()
        execute(append("'A'", 1), [[CREATE USER "reader" PASSWORD 'word'; GRANT SELECT ON EVENT_STORE TO "reader";
          GRANT SELECT ON EVENT_STORE_GLOBAL_POSITION TO "reader"; GRANT SELECT ON HIGH_WATER_MARK_STORE TO "reader";]])
        connect(kind.url(server, "reader", "word"))
        local host = app:start "run"
        app:await("A", "1")
        server:stop "KILL"
        await.problem(host, "table:shop")
        server:start()
        execute(append("'A'", 2))
        app:await("A", "1 2")
      end)
    end
  end)
end

describe("an odbc: source #slow", function()
  it("reads PostgreSQL", function()
    local app = source.bare(dialect.sqlite())
    finally(function() app:close() end)
    local server = cluster.postgres(app)
    app.shop = dialect.at("postgres", app, server.url)
    app.shop:execute "CREATE TABLE events (seq BIGSERIAL PRIMARY KEY, stream TEXT, kind TEXT, body JSON)"
    app:add { { "é😀", 1 }, { "B", 2 } }
    app:configure(("databases = { shop = %q }"):format(ODBC:format(server.port, "postgres", "moontide", "")))
    app:declare [[database = "shop", table = "events", settle = "50ms",
      columns = { position = "seq", key = "stream", type = "kind", payload = "body" }]]
    app:drain()
    assert.same({ ["é😀"] = "1", B = "2" }, app:seen())
    assert.equal(1, #app:events("--topic", "table:shop", "--key", "é😀"))
  end)

  it("names a missing driver or connector, and hides the password", function()
    local app = source.bare(dialect.sqlite())
    finally(function() app:close() end)
    app:configure 'databases = { shop = "odbc:Driver=Absent;PWD={a;b&c=hidden}" }'
    app:declare(STORE)
    assert.not_matches("hidden", app:ok "check")
    assert.matches("Can't open lib 'Absent'", app:moontide("run", "--until-idle").err)
    app:exec("cp", require("spec.support.folder").program, "moontide")
    assert.matches("install the package moontide%-odbc", app:exec("./moontide", "check").err)
  end)
end)
