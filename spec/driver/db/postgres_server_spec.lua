-- PostgreSQL with other encodings, schemas, roles, poolers and versions, on private servers.
local application = require "spec.support.application"
local cluster = require "spec.support.cluster"
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"
local ledger = require "spec.support.ledger"
local process = require "spec.support.process"

local function append_sql(id)
  return ("SELECT moontide_append(NULL::event_store, 'spec.thing', '%s', 'any', '{thing.Happened}', '{1}');"):format(id)
end

dialect.only("postgres", function()
  local home, server, app

  local function use(url, config)
    app.db = dialect.at("postgres", app, url)
    app:configure(config or "")
    ledger.add(app)
  end

  local function as(role) return ("postgresql://%s@%s/postgres"):format(role, server.host) end

  local function sleeper(seconds)
    app:write("handlers/slow.lua", ([[return require("moontide").sql_projection "slow" { on_error = "dead_letter",
      on = { Slow = function(_, ctx) ctx:query "SELECT 1 FROM pg_sleep(%g)" end } }]]):format(seconds))
    app:append { { type = "Slow" } }
  end

  lazy_setup(function()
    home = folder.new()
    server = cluster.postgres(home)
  end)
  lazy_teardown(function() home:close() end)
  before_each(function()
    app = application.new {}
    server:value "DROP SCHEMA public CASCADE; CREATE SCHEMA public; GRANT ALL ON SCHEMA public TO PUBLIC"
    use(server.url)
  end)
  after_each(function() app:close() end)

  for encoding, id in pairs { LATIN1 = "Müller", WIN1251 = "Иванов", EUC_JP = "日本", SQL_ASCII = "é" } do
    it("keeps each stream in one partition in a database encoded in " .. encoding, function()
      server:value(("CREATE DATABASE %s TEMPLATE template0 ENCODING '%s' LOCALE 'C'"):format(encoding, encoding))
      use(server.url:gsub("postgres$", encoding:lower()) .. "?client_encoding=UTF8")
      local events, calls = {}, {}
      for i = 1, 8 do events[i], calls[i] = { aggregate_id = id .. i }, append_sql(id .. i) end
      app:append(events)
      app.db:execute(table.concat(calls))
      assert.equal("16|8",
        app.db:value "SELECT count(*), count(DISTINCT (aggregate_id, partition_key)) FROM event_store")
    end)
  end

  for role, encoded in pairs { Bank = "Bank", ["a.b c"] = "a.b%20c", ["42"] = "42" } do
    it(("works in the schema of the role %q, where other roles can append"):format(role), function()
      server:value(("CREATE ROLE %q LOGIN; CREATE SCHEMA AUTHORIZATION %q"):format(role, role))
      use(as(encoded))
      app:write("handlers/q.lua", [[return require("moontide").projection "Totals" {
        on = { ["thing.Happened"] = function(s) s.seen = true end } }]])
      app:ok("run", "--until-idle")
      server:value(("SET search_path = %q; %s"):format(role, append_sql "A"))
      app:ok("run", "--until-idle")
      assert.equal(1, app:count "totals")
    end)
  end

  it("is refused if its role may not replace an outdated routine", function()
    app:append { {} }
    server:value [[DROP FUNCTION moontide_time; CREATE ROLE guest LOGIN;
      GRANT ALL ON ALL TABLES IN SCHEMA public TO guest; GRANT ALL ON ALL SEQUENCES IN SCHEMA public TO guest]]
    assert.matches("outdated", app:fails(3, "run", "--until-idle", "--database", as "guest"))
    app:ok("schema", "upgrade")
    app:ok("run", "--until-idle", "--database", as "guest")
    assert.equal(1, ledger.count(app))
  end)

  it("repairs CACHE without waiting for sessions that are hidden from its role", function()
    server:value "CREATE ROLE plain LOGIN"
    app:append({ {} }, "--database", as "plain")
    server:value "ALTER SEQUENCE event_store_global_position CACHE 20"
    local gate = app.db:hold "BEGIN; SELECT pg_advisory_xact_lock(1);"
    local writer = app:launch("psql", server.url, "-X",
      { stdin = append_sql "A" .. "SELECT pg_advisory_lock(1);" .. append_sql "A" })
    process.wait_until(gate.blocks, 20, "a session with cached positions")
    app:ok("run", "--until-idle", "--database", as "plain")
    assert.equal(2, ledger.count(app))
    gate.release()
    writer:wait()
    app:ok("run", "--until-idle", "--database", as "plain")
    assert.equal(3, ledger.count(app))
  end)

  for query, gap in pairs { ["* FROM pg_sequences"] = true, ["pg_current_xact_id(), * FROM pg_sequences"] = false,
    ["pg_sequence_last_value('event_store_global_position')"] = false } do
    it("does not wait for a transaction that ran SELECT " .. query, function()
      app:append { {} }
      app.db:hold("BEGIN; SELECT " .. query .. ";")
      app.db:hold "BEGIN; SELECT pg_current_xact_id();"
      if gap then server:value("BEGIN;" .. append_sql "A" .. "ROLLBACK") end
      app:append { {} }
      app:ok("run", "--until-idle")
      assert.equal(2, ledger.count(app))
    end)
  end

  for name, url in pairs {
    ["behind a session pooler"] = function() return server:pooler "session" end,
    ["behind a full pool #slow"] = function() return server:pooler("session", 1) end,
    ["with track_activities off"] = function() return server.url .. "?options=-ctrack_activities%3Doff" end,
    ["at the role's connection limit"] = function()
      server:value "CREATE ROLE single LOGIN CONNECTION LIMIT 1 IN ROLE moontide"
      return as "single"
    end,
  } do
    it("cancels a statement past limits.time " .. name, function()
      app:configure 'limits = { time = "300ms" }, lease = { duration = "60s" }'
      sleeper(100)
      app:ok("run", "--until-idle", "--database", url())
      assert.matches("^timeout", app:json("dead-letters", "list").messages[1].reason)
    end)
  end

  for _, commit in ipairs { "on", "off" } do
    it("skips no event after a crash that a pooler hides, with synchronous_commit " .. commit, function()
      server:value("ALTER ROLE moontide SET synchronous_commit = " .. commit)
      app:configure 'prepare = false, lease = { duration = "30m", heartbeat = "50s", rebalance = "50s" }'
      app:append { {} }
      local host = app:start("run", "--workers", "0", "--database", server:pooler "transaction")
      local function await(condition) process.wait_until(condition, 60, function() return host:err() end) end
      await(function() return ledger.count(app) == 1 end)
      server:value "CHECKPOINT"
      -- With the WAL writer stopped, only a synchronous commit writes the log.
      local wal = tonumber(server:value "SELECT pid FROM pg_stat_activity WHERE backend_type = 'walwriter'")
      process.signal(wal, "STOP")
      server:value("BEGIN;" .. append_sql("A"):rep(40) .. "ROLLBACK")
      await(function() return server:value "SELECT max(high_water_mark) FROM high_water_mark_store" == "41" end)
      host:signal "STOP"
      process.signal(wal, "KILL")
      server:crash()
      server:start()
      assert.equal("t", server:value "SELECT last_value >= 41 FROM event_store_global_position")
      server:value(append_sql("A"):rep(50))
      host:signal "CONT"
      await(function() return ledger.count(app) == 51 end)
      assert.same({}, ledger.faults(app))
    end)
  end

  it("reloads its checkpoints when the mark moves back on an open connection", function()
    app:append { {}, {}, {} }
    local host = app:start("run", "--workers", "0")
    local function await(condition) process.wait_until(condition, 60, function() return host:err() end) end
    await(function() return ledger.count(app) == 3 end)
    -- The state of a standby that had not received the checkpoints yet. The lease keeps the mark low.
    server:value [[DELETE FROM ledger; UPDATE consumer_checkpoints SET position = 0;
      UPDATE high_water_mark_store SET high_water_mark = 1, lease_owner = 'other', lease_expires_at = now() + '59s'
       WHERE topic_name = 'event-store']]
    await(function() return host:err():find "moved back" end)
    server:value "UPDATE high_water_mark_store SET lease_owner = NULL"
    await(function() return ledger.count(app) == 3 end)
    assert.same({}, ledger.faults(app))
  end)

  local function version(number)
    -- The server's user may have no access to the usual cache.
    local pipe = assert(io.popen(("XDG_CACHE_HOME=%s scripts/lib/conda postgresql=%d"):format(
      process.quote(app.root), number)))
    local prefix = assert(pipe:read "*l", "cannot install PostgreSQL " .. number)
    pipe:close()
    local other = cluster.postgres(app, prefix .. "/bin")
    use(other.url, 'limits = { time = "60s" }, lease = { duration = "60s" }')
    return other
  end

  it("overrides transaction_timeout on PostgreSQL 17 #conda #slow", function()
    local other = version(17)
    app:ok("schema", "upgrade")
    other:value "ALTER ROLE moontide SET transaction_timeout = '2s'"
    for _, prepare in ipairs { "true", "false" } do
      sleeper(2.5)
      app:ok("run", "--until-idle", { env = { MOONTIDE_PREPARE = prepare } })
    end
    assert.equal(2, app:json("status", "slow").consumers[1].position)
    assert.same({}, app:json("dead-letters", "list").messages)
  end)

  it("runs on PostgreSQL 14 and refuses 13 by name #conda #slow", function()
    version(14)
    app:append { {} }
    app.db:execute(append_sql "A")
    app:ok("run", "--until-idle")
    assert.equal(2, ledger.count(app))
    version(13)
    assert.matches("PostgreSQL 13%..*PostgreSQL 14 or later", app:moontide("run").err)
  end)
end)
