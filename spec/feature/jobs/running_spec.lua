-- Jobs on running hosts, with a real HTTP service that can keep them waiting.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local date = require "moontide.date"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local jobs = require "spec.support.jobs"
local kit = require "spec.support.kit"
local process = require "spec.support.process"
local webhook = require "spec.support.webhook_sink"

local CONFIG = [[workers = 1, retry = { attempts = 50, delay = 0 }, secrets = { mail = "s3cret" },
  http = { allow = { "127.0.0.1" }, timeout = "5m", max_response = 100 },]]
local LONG_LEASE = 'lease = { duration = "5m", heartbeat = "200ms", rebalance = "200ms" },'
local SAGA_AND_OTHER = [[listen("other", { type = "Other", source = "event-capture", start = "beginning" },
    call),
  moontide.saga "s" { id = function(event) return event.key end, starts = { "Put" },
    on = { Put = function() end }, deadlines = { due = function() end } }]]

dialect.each(function(database)
  local app, sink

  local function declare(declarations)
    app:write("handlers/a.lua", ([[local moontide = require "moontide" local t = moontide.types %s
      local URL = %q
      local function call(event, ctx) ctx:http { url = URL, json = event.payload, bearer = "mail" } end
      return { typed "Said", %s }]]):format(jobs.HEAD, sink.url, declarations))
  end

  local function say(names, event_type)
    app:ok("emit", { stdin = names:gsub("(%a)(%d?) ?",
      '{"type":"' .. (event_type or "Said") .. '","key":"%1","payload":{"n":"%1%2"}}\n') })
  end

  local function wait_for(count, rows)
    process.wait_until(function() return app:count(rows) == count end, 60, rows)
  end

  before_each(function()
    app = application.new { database = database, config = CONFIG }
    app:write("ledger.sql", app.db:ddl(kit.LEDGER_SQL))
    sink = webhook(app)
    sink:answer { ["*"] = "hang" }
  end)

  after_each(function() app:close() end)

  it("keeps other consumers and the API working while listeners wait, within their concurrency", function()
    app:configure(CONFIG .. LONG_LEASE)
    declare [[listen("mail", { concurrency = 3 }, call),
      listen("log", { type = "Log", source = "event-capture", start = "beginning", concurrency = 9 }, call),
      listen("other", { type = "Other", source = "event-capture", start = "beginning" })]]
    say "a b c d"
    say("x1 y1 x2", "Log")
    local api = http.serve(app)
    sink:wait(5)
    assert.equal(200, api:post("/v1/emit",
      '[{"type":"Said","payload":{"n":"e"}},{"type":"Other","payload":{"n":"o"}}]').code)
    wait_for(1, "ledger")
    local counts = api:get("/v1/jobs/counts").json.jobs[1]
    assert.same({ 5, 3, 2 }, { #sink:requests(), counts.running, counts.pending })
    sink:answer {}
    wait_for(9, "ledger WHERE attempt = 1")
    api:stop()
    assert.same({ 8, "Bearer s3cret" }, { #sink:requests(), sink:requests()[1].headers.authorization })
  end)

  it("shares the jobs and the concurrency between hosts", function()
    app:configure(CONFIG .. LONG_LEASE)
    declare 'listen("mail", { concurrency = 2 }, call)'
    say "a b c d e f"
    local hosts = { app:start("run", "--until-idle"), app:start("run", "--until-idle") }
    wait_for(2, "PARTITION_INSTANCES")
    sink:wait(2)
    assert.equal(2, app:count "MOONTIDE_JOBS WHERE status = 'running'")
    sink:answer {}
    assert.same({ 0, 0 }, { hosts[1]:wait(60).code, hosts[2]:wait(60).code })
    assert.same({ 6, 6 }, { #sink:requests(), app:count "ledger" })
  end)

  it("runs at most key_concurrency jobs of each key over all hosts", function()
    app:configure(CONFIG .. LONG_LEASE)
    declare 'listen("mail", { key_concurrency = 2 }, call)'
    say "a1 a2 a3 a4 a5 b1 b2 b3 c1"
    local hosts = { app:start("run", "--until-idle"), app:start("run", "--until-idle") }
    sink:wait(5)
    wait_for(4, "MOONTIDE_JOBS WHERE status = 'held'")
    assert.equal(5, #sink:requests())
    sink:answer {}
    assert.same({ 0, 0, 9 }, { hosts[1]:wait(60).code, hosts[2]:wait(60).code, app:count "ledger" })
  end)

  it("renews a lease, and repeats the call with the same key after a crash", function()
    app:shorten_leases()
    declare 'listen("mail", {}, call)'
    say "a"
    local host = app:start("run", "--workers", "0")
    sink:wait(1)
    for _ = 1, 4 do
      local expiry = app.db:value "SELECT due_at FROM MOONTIDE_JOBS"
      wait_for(1, ("MOONTIDE_JOBS WHERE due_at > '%s'"):format(expiry))
    end
    host:signal "KILL"
    host:wait(60)
    sink:answer {}
    app:ok("run", "--until-idle")
    local requests, job = sink:requests(), app:json("jobs", "--status", "done").jobs[1]
    assert.same({ 2, 2, 1 }, { #requests, job.attempts, app:count "ledger" })
    for _, request in ipairs(requests) do assert.equal(job.delivery_id, request.headers["idempotency-key"]) end
  end)

  if database.name == "postgres" then
    it("keeps testing its writes while it waits for a job's owner, to notice an outage", function()
      app:shorten_leases()
      declare 'listen("mail", {}, call)'
      say "a"
      local host = app:start("run", "--workers", "0")
      sink:wait(1)
      host:signal "KILL"
      host:wait(60)
      app.db:client [[CREATE TABLE probes (n INTEGER);
        CREATE FUNCTION note() RETURNS trigger LANGUAGE plpgsql
          AS 'BEGIN INSERT INTO probes VALUES (1); RETURN NULL; END';
        CREATE TRIGGER note AFTER UPDATE ON MOONTIDE_JOBS FOR EACH ROW
          WHEN (NEW.status = 'running' AND NEW.attempts = 1 AND NEW.due_at = OLD.due_at) EXECUTE FUNCTION note();]]
      sink:answer {}
      app:ok("run", "--until-idle")
      assert.equal(1, app:count "ledger")
      assert.is_true(app:count "probes" > 1)
    end)
  end

  it("sends each call of a topic's listener once while it recovers from a crash", function()
    app:shorten_leases()
    declare [[listen("log", { type = "Log", source = "event-capture", start = "beginning", concurrency = 2,
      retry = { attempts = 3 } }, function(event, ctx) for _ = 1, 4 do call(event, ctx) end end)]]
    say("a1 b1 a2 c1 a3", "Log")
    local host = app:start("run", "--workers", "0")
    sink:wait(2)
    host:signal "KILL"
    host:wait(60)
    sink:answer {}
    app:ok("run", "--until-idle")
    assert.same({ 2 + 5 * 4, 5 }, { #sink:requests(), app:count "ledger" })
  end)

  for _, status in ipairs { 204, 500 } do
    it("lets a worker with a stale token commit nothing after status " .. status, function()
      app:configure(CONFIG .. LONG_LEASE)
      declare 'listen("mail", {}, call)'
      say "a b"
      local host = app:start("run", "--workers", "0")
      sink:wait(2)
      app.db:execute "UPDATE MOONTIDE_JOBS SET claim_token = id WHERE ordering_key = 'a'"
      sink:answer { a = status }
      process.wait_until(function() return host:err():find "no longer holds the claim on 1 job" end, 60, "the fence")
      wait_for(1, "MOONTIDE_JOBS WHERE status = 'done'")
      assert.same({ 1, 1 }, { app:count "ledger",
        app:count "MOONTIDE_JOBS WHERE status = 'running' AND claim_token = id AND last_error IS NULL" })
    end)
  end

  it("sends a request only after its idempotency key is stored", function()
    declare 'listen("mail", {}, call)'
    sink:answer {}
    local host = await.running(app, "run", "--workers", "0")
    app:ok("jobs", "pause", "mail")
    say "a" -- a subcommand would refuse the damaged table
    app.db:execute "ALTER TABLE MOONTIDE_CALL_KEYS RENAME COLUMN saved_at TO hidden"
    app.db:execute "UPDATE MOONTIDE_JOB_LISTENERS SET paused_at = NULL"
    await.problem(host, "saved_at")
    process.pause(300) -- time for a request to arrive
    assert.same({}, sink:requests())
    wait_for(1, "MOONTIDE_JOBS WHERE status = 'pending' AND attempts = 0")
    assert.equal(0, await.lines(host, "sent a request"))
    app.db:execute "ALTER TABLE MOONTIDE_CALL_KEYS RENAME COLUMN hidden TO saved_at"
    wait_for(1, "MOONTIDE_JOBS WHERE status = 'done' AND attempts = 1")
    assert.equal(1, #sink:requests())
  end)

  for name, case in pairs {
    MOONTIDE_JOBS = { problem = "stalled", others_run = true },
    SAGA_DEADLINES = { problem = "stalled", others_run = true },
    HIGH_WATER_MARK_STORE = { problem = "trying again" },
  } do
    it(("keeps an open job while %s cannot be read"):format(name), function()
      app:configure(CONFIG .. LONG_LEASE)
      declare('listen("mail", {}, call), ' .. SAGA_AND_OTHER)
      local host = await.running(app, "run", "--workers", "0")
      say "a"
      say("o", "Other")
      sink:wait(2)
      app.db:execute(("ALTER TABLE %s RENAME TO away"):format(name))
      await.state(host, case.problem, function()
        return assert(host:alive(), host:err()) and await.lines(host, case.problem) > 0
      end)
      sink:answer {}
      if case.others_run then wait_for(1, "ledger WHERE consumer = 'other'") end
      app.db:execute("ALTER TABLE away RENAME TO " .. name)
      wait_for(1, "MOONTIDE_JOBS WHERE status = 'done' AND attempts = 1")
    end)
  end

  it("bounds the time of a call and the size of its response", function()
    declare [[listen("slow", { retry = { attempts = 1 } }, function(_, ctx)
        ctx:http { url = URL, json = {}, timeout = "50ms" }
      end),
      -- The service answers GET with an error page.
      listen("large", { retry = { attempts = 1 } }, function(_, ctx) ctx:http { url = URL, check = false } end)]]
    say "a"
    app:ok("run", "--until-idle")
    assert.matches("Timeout", app:json("jobs", "--listener", "slow").jobs[1].last_error)
    assert.matches("exceeds http.max_response", app:json("jobs", "--listener", "large").jobs[1].last_error)
  end)

  it("records a failure although on_failed kills its worker, and runs the other jobs' on_failed once #slow", function()
    app:shorten_leases()
    app:configure(CONFIG .. 'grants = { "os" },')
    declare [[listen("a", { on_failed = function(event, _, ctx)
      note("failed", event, ctx)
      if event.key == "b" then os.exit(9) end
    end }, function() error(moontide.permanent "no") end)]]
    say "a b c"
    app:start "run"
    wait_for(3, "MOONTIDE_JOBS WHERE status = 'failed' AND attempts = 1")
    assert.equal(2, app:count "ledger")
    assert.matches("no; on_failed also failed: crash", app:json("jobs", "--key", "b").jobs[1].last_error)
  end)

  it("starts delayed jobs and messages on an idle host within a second of their due time #slow", function()
    app:configure(CONFIG .. "outbox = { relay = true },")
    declare [[moontide.publisher "p" { to = URL }, listen("a", {}, function(_, ctx)
      ctx:publish("p", "T", {}, { after = "2s" })
    end)]]
    sink:answer {}
    http.serve(app)
    app:ok("emit", "--after", "2s", { stdin = '{"type":"Said","payload":{"n":"x"}}' })
    wait_for(1, "OUTBOX WHERE status = 'published'")
    local job, message = app:json("jobs", "--status", "done").jobs[1], app:json("outbox").messages[1]
    for _, late in ipairs { date.seconds(job.created_at, job.last_attempt_at),
      date.seconds(message.occurred_at, message.published_at) - 2 } do
      assert.is_true(late >= 0 and late < 1, late)
    end
  end)

  local KILLER = 'listen("now", { delivery = "sync" }, function(_, _, n) if n == "b" then os.exit(9) end end)'

  -- Runs hosts until the row exists, and returns the number of crashes.
  local function crashes_until(rows)
    app:shorten_leases()
    local crashes = 0
    process.wait_until(function()
      -- os.exit leaves the Lua state open, and LeakSanitizer cannot see the buffers that it owns.
      local result = app:moontide("run", "--until-idle", { env = { ASAN_OPTIONS = "detect_leaks=0" } })
      if result.code == 9 then crashes = crashes + 1 end
      return app:count(rows) == 1
    end, 120, rows)
    return crashes
  end

  it("pauses a schedule whose synchronous listener kills its worker #slow", function()
    local schedule = ', moontide.schedule "s" { every = 1, missed = "all", emit = "Said", payload = { n = "b" } }'
    app:configure(CONFIG .. 'grants = { "os" },')
    declare(KILLER .. schedule)
    assert.equal(5, crashes_until "MOONTIDE_SCHEDULES WHERE paused_at IS NOT NULL")
    assert.matches("is paused.*crash", app:json("status").problems[1])
    declare('listen("now", { delivery = "sync" })' .. schedule)
    app:ok("schedules", "resume", "s")
    app:ok("run", "--until-idle")
    assert.is_true(app:count "ledger" >= 10)
  end)

  it("fails only the job request whose synchronous listener kills its worker #slow", function()
    app:configure(CONFIG .. 'grants = { "os" },')
    declare(KILLER)
    app:ok("run", "--until-idle")
    for name in ("abc"):gmatch "." do
      app.db:execute((database.sql_dialect:find "^mysql" and [[CALL moontide_enqueue('Said', '{"n": "%s"}', NULL)]]
        or [[INSERT INTO MOONTIDE_JOB_REQUESTS (event_type, payload) VALUES ('Said', '{"n": "%s"}')]]):format(name))
    end
    assert.equal(5, crashes_until "MOONTIDE_JOB_REQUESTS WHERE status = 'failed'")
    assert.same({ 2, 1 }, { app:count "ledger", app:count "MOONTIDE_JOB_REQUESTS" })
    assert.matches("^crash", app:json("job-requests").requests[1].last_error)
    declare 'listen("now", { delivery = "sync" })'
    app:ok("job-requests", "retry", "--all")
    app:ok("run", "--until-idle")
    assert.equal(3, app:count "ledger")
  end)

  it("fails only the job that kills its worker", function()
    app:shorten_leases()
    app:configure(CONFIG .. 'grants = { "os" },')
    declare 'listen("a", { retry = { attempts = 2 } }, function(_, _, n) if n == "b" then os.exit(9) end end)'
    say "a b c"
    app:start "run"
    wait_for(1, "MOONTIDE_JOBS WHERE status = 'failed' AND ordering_key = 'b'")
    wait_for(2, "ledger")
  end)
end)

describe("http.ca", function()
  it("replaces the system's certificate authorities", function()
    local app = application.new {}
    finally(function() app:close() end)
    for _, name in ipairs { "own", "other" } do
      app:shell(([[openssl req -x509 -newkey ed25519 -nodes -subj /CN=%s -addext subjectAltName=IP:127.0.0.1 \
        -keyout - >%s.pem]]):format(name, name))
    end
    local server = app:launch("openssl", "s_server", "-accept", "127.0.0.1:0", "-cert", "own.pem", "-www")
    local port = process.wait_until(function() return server:out():match "ACCEPT [%d.]+:(%d+)" end, 60, "the server")
    app:write("handlers/a.lua", ([[return require("moontide").listener "a" { start = "beginning",
      on = { E = function(_, ctx) ctx:http { url = "https://127.0.0.1:%s/" } end } }]]):format(port))

    local function failures(ca)
      app:configure(([[on_error = "dead_letter", retry = { attempts = 1 },
        http = { allow = { "127.0.0.1" }, ca = %s }]]):format(ca and ("%q"):format(app:file(ca)) or "nil"))
      app:append { { aggregate_id = ca or "none", type = "E" } }
      app:ok("run", "--until-idle", { env = { SSL_CERT_FILE = ca == "other.pem" and "own.pem" or nil } })
      return app:json("dead-letters").messages
    end

    assert.same({}, failures "own.pem")
    assert.matches("certificate", failures "other.pem"[1].reason)
    assert.equal(2, #failures(nil))
  end)
end)
