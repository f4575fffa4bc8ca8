-- PostgreSQL behind poolers and a TLS proxy, and on a server that refuses settings.
local application = require "spec.support.application"
local cluster = require "spec.support.cluster"
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"
local ledger = require "spec.support.ledger"
local process = require "spec.support.process"
local proxy = require "spec.support.proxy"

local SETTINGS = "SELECT string_agg(name || '=' || setting, ' ') FROM pg_settings"

-- Records the settings that a handler's statements get.
local OBSERVER = [[return require("moontide").sql_projection "observer" { tables = "seen.sql", on = {
  ["thing.Happened"] = function(_, ctx)
    ctx:execute [=[INSERT INTO seen SELECT concat_ws(' ', current_setting('TimeZone'),
      current_setting('statement_timeout'), current_setting('lock_timeout'),
      current_setting('client_connection_check_interval'))]=]
  end } }]]

dialect.only("postgres", function()
  local home, server, app

  local function psql(url, sql)
    local result = app:exec("psql", url, "-XqAtc", sql)
    assert(result.code == 0, result.err)
    return result.out
  end

  local function observe()
    app:write("handlers/observer.lua", OBSERVER)
    app:write("seen.sql", "CREATE TABLE IF NOT EXISTS seen (settings TEXT);")
    server:value "ALTER ROLE moontide SET TimeZone = 'Asia/Tokyo'; ALTER ROLE moontide SET statement_timeout = '1h'"
  end

  lazy_setup(function()
    home = folder.new()
    server = cluster.postgres(home)
  end)
  lazy_teardown(function() home:close() end)
  before_each(function()
    app = application.new {}
    server:value "DROP SCHEMA public CASCADE; CREATE SCHEMA public; ALTER ROLE moontide RESET ALL"
    app.db = dialect.at("postgres", app, server.url)
    app:configure ""
    ledger.add(app)
  end)
  after_each(function() app:close() end)

  for _, prepare in ipairs { "true", "false" } do
    local env = { env = { MOONTIDE_PREPARE = prepare } }

    describe("with prepare = " .. prepare, function()
      for subcommand, option in pairs { status = "--json", run = "--until-idle" } do
        it(subcommand .. " leaves no setting in the session that a transaction pool shares", function()
          app:append { {} }
          app:ok("run", "--until-idle")
          app:append { {} }
          local url = server:pooler("transaction", 1)
          local before = psql(url, SETTINGS)
          app:configure "workers = 0"
          app:ok(subcommand, option, "--database", url, env)
          assert.equal(before, psql(url, SETTINGS))
          psql(url, "CREATE TABLE orders (n int); INSERT INTO orders VALUES (1)")
        end)
      end

      it("gives every batch its settings behind a session pooler", function()
        observe()
        app:configure "batch = 2"
        app:append { {}, {}, {}, {}, {}, {}, {} }
        app:ok("run", "--until-idle", "--database", server:pooler "session", env)
        assert.equal("UTC 0 5s 2s|7", server:value "SELECT settings, count(*) FROM seen GROUP BY 1")
        assert.same({}, ledger.faults(app))
      end)

      for _, pooled in ipairs { false, true } do
        it("omits an optional setting that the server refuses" .. (pooled and ", behind a pooler" or ""), function()
          observe()
          -- This function hides the built-in one, and has the server refuse a value as it does on Windows.
          server:value [[CREATE FUNCTION public.set_config(text, text, boolean) RETURNS text LANGUAGE sql AS $$
            SELECT pg_catalog.set_config($1, CASE $1 WHEN 'client_connection_check_interval' THEN '-1' ELSE $2 END, $3)
            $$; ALTER ROLE moontide SET search_path = public, pg_catalog]]
          local url = pooled and server:pooler "session" or server.url
          app:ok("append", "--database", url, { stdin = application.ndjson { {} }, env = env.env })
          app:ok("run", "--until-idle", "--database", url, env)
          assert.equal("UTC 0 5s 0", server:value "SELECT settings FROM seen")
        end)
      end

      it("does not run without a setting that its results depend on", function()
        server:value [[CREATE FUNCTION public.set_config(text, text, boolean) RETURNS text LANGUAGE sql AS $$
          SELECT pg_catalog.set_config($1, CASE $1 WHEN 'TimeZone' THEN 'nowhere' ELSE $2 END, $3)
          $$; ALTER ROLE moontide SET search_path = public, pg_catalog]]
        local result = app:moontide("run", "--until-idle", env)
        assert.not_equal(0, result.code)
        assert.matches("TimeZone", result.err)
      end)

      it("reports a $2 in a handler's SQL as its mistake, and keeps the connection", function()
        app:write("handlers/stray.lua", [[return require("moontide").sql_projection "stray" { on_error = "dead_letter",
          on = { ["thing.Happened"] = function(_, ctx) ctx:query("SELECT ? + $2", 1) end } }]])
        app:append { {} }
        assert.not_matches("lost", app:expect(0, "run", "--until-idle", env).err)
        assert.matches("write ? for each parameter", app:json("dead-letters", "list").messages[1].reason, 1, true)
      end)
    end)
  end

  it("leaves no setting of its listener in a shared session", function()
    server:value "ALTER ROLE moontide SET idle_session_timeout = '1h'"
    app:append { {} }
    local url = server:pooler("transaction", 1)
    app:configure(("notify_url = %q"):format(url))
    app:start("run", "--workers", "0")
    process.wait_until(function() return psql(url, "SELECT pg_listening_channels()"):find "moontide" end, 60, "LISTEN")
    assert.equal("1h\n", psql(url, "SHOW idle_session_timeout"))
  end)

  it("gives different statements different names, so that a pooler cannot exchange them", function()
    app:append { {} }
    local statements = {}
    for _, subcommand in ipairs { "status", "events" } do
      local url = server:pooler("transaction", 1)
      app:ok(subcommand, "--database", url)
      local listed = psql(url, "SELECT name, md5(statement) FROM pg_prepared_statements")
      assert.matches("moontide_", listed)
      for name, text in listed:gmatch "(%S+)|(%x+)" do
        assert.equal(statements[name] or text, text, name)
        statements[name] = text
      end
    end
  end)

  it("applies its settings once per connection through a plain proxy", function()
    app:configure "batch = 2"
    app:append { {}, {}, {}, {}, {} }
    local traced, applied = proxy.start(app, {}), {}
    app:ok("run", "--until-idle", "--workers", "0", "--database", traced.url)
    for _, event in ipairs(traced:trace()) do
      if event.statement and event.statement:find "TimeZone" then
        assert.is_nil(applied[event.connection])
        applied[event.connection] = true
      end
    end
    assert.not_nil(next(applied))
  end)

  it("still prepares statements and listens behind a session pooler", function()
    app:write("handlers/prepared.lua", [[return require("moontide").sql_projection "prepared" { tables = "seen.sql",
      on = { ["thing.Happened"] = function(_, ctx)
        ctx:execute "INSERT INTO seen SELECT count(*) FROM pg_prepared_statements" end } }]])
    app:write("seen.sql", "CREATE TABLE IF NOT EXISTS seen (statements INTEGER);")
    app:append { {} }
    app:start("run", "--workers", "0", "--database", server:pooler "session")
    process.wait_until(function()
      return ledger.count(app) == 1 and server:value [[SELECT max(statements) > 0
        AND EXISTS (SELECT FROM pg_stat_activity WHERE query LIKE 'LISTEN%') FROM seen]] == "t"
    end, 60, "prepared statements and a listener")
  end)

  it("prepares the settings too behind a session pooler, once they repeat", function()
    observe()
    app:configure "batch = 1"
    app:write("handlers/prepared.lua", [[return require("moontide").sql_projection "prepared" { tables = "runs.sql",
      on = { ["thing.Happened"] = function(_, ctx)
        ctx:execute [=[INSERT INTO runs SELECT count(*) FROM pg_prepared_statements
          WHERE statement LIKE 'SELECT%Time' || 'Zone%']=] end } }]])
    app:write("runs.sql", "CREATE TABLE IF NOT EXISTS runs (prepared INTEGER);")
    local events = {}
    for i = 1, 120 do events[i] = {} end
    app:append(events)
    app:ok("run", "--until-idle", "--workers", "0", "--database", server:pooler "session")
    assert.equal("t", server:value "SELECT max(prepared) > 0 FROM runs")
    assert.equal("UTC 0 5s 2s|120", server:value "SELECT settings, count(*) FROM seen GROUP BY 1")
  end)

  it("names the remedy for a pooled session that another client has made read-only", function()
    app:append { {} }
    local url = server:pooler("transaction", 1)
    psql(url, "SET default_transaction_read_only = on")
    local result = app:moontide("append", "--database", url, { stdin = application.ndjson { {} } })
    assert.equal(69, result.code)
    assert.matches("RECONNECT", result.err)
  end)

  it("reads an answer whose end libpq has already decrypted", function()
    local events = {}
    for i = 1, 14 do events[i] = { payload = ('{"text":"%s"}'):format(("x"):rep(7000)) } end
    app:append(events)
    local url = server:tls_proxy()
    for count = 1, #events do
      assert.equal(count, #app:events("--limit", tostring(count), "--database", url, { timeout = 30 }))
    end
  end)
end)
