-- Switchovers, failovers and hung servers. None of them may use an attempt or lose an acknowledged write.
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local ledger = require "spec.support.ledger"
local outage = require "spec.support.outage"
local process = require "spec.support.process"
local proxy = require "spec.support.proxy"

local CONFIG = [[workers = 1, on_error = "dead_letter", retry = { attempts = 1 }, poll = { max_interval = "50ms" },]]
local EVENT = { aggregate_type = "spec.thing", aggregate_id = "A", type = "thing.Happened", payload = 1 }

local function write_handler(app, sql)
  app:write("handlers/sql.lua", ([[return require("moontide").sql_projection "sql" { on_change = "continue", on = {
    ["thing.Happened"] = function(event, ctx) ctx:query(%q) ctx:query "SELECT 1 AS n" end } }]]):format(sql))
end

dialect.servers(function(database)
  local postgres = database.name == "postgres"
  local app, server, thaw

  local function fence(on)
    if not postgres then return server:execute("SET GLOBAL read_only = " .. (on and 1 or 0)) end
    server:value("ALTER SYSTEM SET default_transaction_read_only = " .. tostring(on))
    server:value "SELECT pg_reload_conf()"
    process.wait_until(function()
      return server:value "SHOW transaction_read_only" == (on and "on" or "off")
    end, 60, "the new setting")
  end

  before_each(function()
    app, thaw = application.new {}, nil
    server = outage.server(app, database.name, CONFIG)
    ledger.add(app)
  end)

  after_each(function()
    if thaw then thaw() end
    app:close()
  end)

  it("writes nothing to a read-only server, even as its administrator, and is not ready", function()
    local api = http.serve(app, "--database", server.admin_url or server.url .. "?target_session_attrs=any")
    assert.same({ 200, 200 }, { api:post("/v1/events", EVENT).code, api:get("/readyz").code })
    fence(true)
    assert.same({ 503, 200 }, { api:get("/readyz").code, api:get("/livez").code })
    for _ = 1, 2 do assert.equal(503, api:post("/v1/events", EVENT).code) end
    assert.equal(1, app:count())
    fence(false)
    outage.await(api.host, function() return api:get("/readyz").code == 200 end)
    assert.equal(200, api:post("/v1/events", EVENT).code)
    outage.await(api.host, function() return ledger.count(app) == 2 end)
    assert.same({}, ledger.faults(app))
  end)

  it("tells `reload` about a read-only server, and reloads when it accepts writes #slow", function()
    app:configure(CONFIG .. "reload = { watch = false }")
    write_handler(app, "SELECT 0 AS n")
    local host = await.running(app, "run")
    fence(true)
    write_handler(app, "SELECT 1 AS n")
    assert.matches("will continue when the database is available: .*read.only", app:fails(69, "reload"))
    fence(false)
    await.reloads(host, app.db, 1)
    fence(true)
    host:signal "TERM"
    assert.equal(69, host:wait(60).code)
  end)

  it("leaves a server that hangs in the middle of a result #slow", function()
    app:configure(CONFIG .. 'limits = { time = "1s" }, lease = { duration = "4s" }')
    app:ok("run", "--until-idle")
    app:append({ {}, { payload = '"second row"' } }, "--batch", "2")
    local proxied = proxy.start(app, { stall = "second row" })
    local host = app:start("run", "--workers", "0", "--database", proxied.url)
    await.outage(host)
    assert.matches("'ledger': the database does not answer", host:err())
    proxied.process:signal "CONT"
    outage.await(host, function() return ledger.count(app) == 2 end)
    assert.same({}, ledger.faults(app))
  end)

  local function hang_in_handler(seconds, limit, wait)
    write_handler(app, (postgres and "SELECT 1 FROM pg_sleep(%s)" or "SELECT sleep(%s) AS s"):format(seconds))
    app:configure(CONFIG .. ("limits = { time = %q }"):format(limit))
    local host = await.running(app, "run")
    local function applied(position)
      outage.await(host, function()
        return tonumber(app.db:value [[SELECT max(position) FROM CONSUMER_CHECKPOINTS k
          JOIN CONSUMERS c ON c.id = k.consumer_id WHERE consumer_name = 'sql']]) == position
      end)
    end
    -- A projection's first failed query is repeated for free, which would hide an attempt.
    app:append { {} }
    applied(1)
    app:append { {} }
    outage.await(host, function()
      return tonumber(app.db:value(postgres and "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'"
        or "SELECT count(*) FROM information_schema.processlist WHERE state = 'User sleep'")) > 0
    end)
    thaw = outage.freeze(server)
    wait(host)
    thaw()
    applied(2)
    assert.equal(0, app:count "CONSUMER_UNDELIVERED_MESSAGES", host:err())
  end

  it("uses no attempt when the server hangs during a handler's statement #slow", function()
    hang_in_handler(3, "8s", function(host) await.logged(host, "'sql': the database does not answer") end)
  end)

  it("uses no attempt when a brief hang outlasts the handler's time limit #slow", function()
    hang_in_handler(1, "2s", function() process.pause(2200) end)
  end)

  it("fails the message whose statement is slow on a healthy server #slow", function()
    write_handler(app, postgres and "SELECT 1 FROM pg_sleep(60)"
      or "SELECT count(*) AS n FROM EVENT_STORE WHERE sleep(60) = 0")
    app:configure(CONFIG .. 'limits = { time = "3s" }')
    app:append { {} }
    app:ok("run", "--until-idle")
    assert.matches("^timeout", app:json("dead-letters").messages[1].reason)
  end)

  -- `joins`: the second host starts only after the outage.
  local function outlast_lease(joins)
    local sink = require "spec.support.webhook_sink"(app)
    sink:answer { ["*"] = "hang" }
    app:configure(CONFIG .. 'lease = { duration = "6s" }, http = { allow = { "127.0.0.1" }, timeout = "5m" }')
    app:write("handlers/job.lua", ([[local moontide = require "moontide"
      return { moontide.event_type "T" { store = "typed", fields = { n = moontide.types.integer() } },
        moontide.listener "l" { delivery = "deferred", on = { T = function(_, ctx)
          ctx:http { url = %q, json = {} }
        end } } }
      ]]):format(sink.url))
    app:ok("emit", { stdin = '{"type":"T","payload":{"n":1}}' })
    local owner = app:start("run", "--workers", "0")
    sink:wait(1)
    local function start_other() return await.running(app, "run", "--workers", "0") end
    local other = not joins and start_other()
    server:crash()
    await.outage(owner)
    owner:signal "STOP" -- the other host reconnects first
    process.pause(7000)
    server:start()
    if other then await.logged(other, "available again") else start_other() end
    process.pause(500) -- time for the second host to poll the jobs
    owner:signal "CONT"
    sink:answer {}
    outage.await(owner, function() return app:count "MOONTIDE_JOBS WHERE status = 'running'" == 0 end)
    assert.equal(1, app:count "MOONTIDE_JOBS WHERE status = 'done' AND attempts = 1")
  end

  it("uses no attempt of a job during an outage that is longer than its lease #slow", function()
    outlast_lease(false)
  end)

  it("uses no attempt of a job when a host starts after such an outage #slow", function() outlast_lease(true) end)

  if not postgres then return end

  local function both(first, second)
    return ("postgresql://moontide@%s,%s/postgres?connect_timeout=2"):format(first.host, second.host)
  end

  local function promote(standby, config)
    standby:promote()
    app.db = dialect.at("postgres", app, standby.url)
    app:configure(config or CONFIG)
  end

  local function listens(at)
    return at:value "SELECT count(*) FROM pg_stat_activity WHERE query LIKE 'LISTEN %'" == "1"
  end

  for _, prepare in ipairs { true, false } do
    it(("leaves a hung primary with prepare = %s #slow"):format(prepare), function()
      local standby = server:standby()
      local config = CONFIG .. ('prepare = %s, limits = { time = "1s" }, lease = { duration = "4s" }'):format(prepare)
      app:configure(config)
      app:append { {} }
      local host = app:start("run", "--database", both(server, standby))
      outage.await(host, function() return ledger.count(app) == 1 and (not prepare or listens(server)) end)
      standby:await(server)
      thaw = outage.freeze(server)
      promote(standby, config)
      app:append { {} }
      outage.await(host, function() return ledger.count(app) == 2 and (not prepare or listens(standby)) end)
      assert.same({}, ledger.faults(app))
    end)
  end

  it("moves its notifications to the new primary after a switchover #slow", function()
    local standby = server:standby()
    local host = app:start("run", "--database", both(server, standby))
    outage.await(host, function() return listens(server) end)
    fence(true)
    standby:await(server)
    promote(standby)
    outage.await(host, function() return listens(standby) and not listens(server) end)
  end)

  it("registers again a consumer that the promoted replica never saw #slow", function()
    app:append { {} }
    local standby = server:standby()
    standby:value "ALTER SYSTEM SET primary_conninfo = ''"
    standby:value "SELECT pg_reload_conf()"
    process.wait_until(function() return standby:value "SELECT count(*) FROM pg_stat_wal_receiver" == "0" end, 60)
    app:append { {}, {}, {} }
    local host = app:start("run", "--database", both(server, standby))
    outage.await(host, function() return ledger.count(app) == 4 end)
    server:crash()
    promote(standby)
    app:append { {} }
    outage.await(host, function() return ledger.count(app) == 2 end)
    assert.same({}, ledger.faults(app))
  end)

  it("finds the primary among the hosts of a libpq service #slow", function()
    local standby = server:standby()
    app:write("services", ("[s]\nhost=127.0.0.1,127.0.0.1\nport=%d,%d\nuser=moontide\ndbname=postgres\n")
      :format(standby.port, server.port))
    app:ok("append", "--database", "postgresql://?service=s",
      { stdin = application.event(), env = { PGSERVICEFILE = app:file "services" } })
    assert.equal(1, app:count())
  end)
end)

dialect.only("postgres", function(database)
  it("advises a counter value that also covers the high-water mark", function()
    local app = application.new { database = database }
    finally(function() app:close() end)
    ledger.add(app)
    app:append { {}, {} }
    app.db:value "SELECT nextval('event_store_global_position')"
    app:ok("run", "--until-idle")
    app.db:value "SELECT setval('event_store_global_position', 1, false)"
    assert.matches("at least 3 ", app:fails(3, "run", "--until-idle"))
    app.db:value "SELECT setval('event_store_global_position', 3)"
    app:ok("run", "--until-idle")
  end)
end)
