-- The round trips of jobs, and the errors of statements that share one.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local jobs = require "spec.support.jobs"
local kit = require "spec.support.kit"
local process = require "spec.support.process"
local proxy = require "spec.support.proxy"

local CALL = 'function(_, ctx) ctx:http { url = "https://pay.test/", json = {} } end'
local JOBS = 30

-- It runs on the fixed clock. The difference between two runs omits the host's own round trips.
local MEASURE = [[it("measures", function()
  local host = require("moontide.testing").host { app = ".", database = %q }
  host:mock_http("https://", {})
  local n = 0
  local function trips(count)
    for _ = 1, count do
      n = n + 1
      host:emit("Said", { n = tostring(n) }, { key = "k" })
    end
    local before = host.core:round_trips()
    host:run()
    return host.core:round_trips() - before
  end
  trips(10)
  local few = trips(10)
  io.stdout:write("trips: ", trips(10 + %d) - few, " requests: ", #host:requests(), "\n")
  host:close()
end)]]

local CASES = {
  ["a call"] = { "{ retry = { attempts = 3 } }", CALL, postgres = 0.7, mysql = 1.5 },
  ["an order on one key"] = { "{ ordered = true }", "nil", postgres = 3.3, mysql = 7.5 },
  ["a call and an order on one key"] = { "{ ordered = true }", CALL, postgres = 5.3, mysql = 10.8 },
}

dialect.each(function(database)
  if database.name ~= "postgres" and database.name ~= "mysql" then return end

  local function open(options, handler, config)
    local app = application.new { database = database, config = config }
    finally(function() app:close() end)
    app:write("ledger.sql", app.db:ddl(kit.LEDGER_SQL))
    app:write("handlers/a.lua", ([[local moontide = require "moontide" local t = moontide.types %s
      return { typed "Said", listen("a", %s, %s) }]]):format(jobs.HEAD, options, handler))
    return app
  end

  local function start(declarations, settings)
    local rig = jobs.rig(database, 'typed "Said", ' .. declarations, settings or { http = { allow = { "pay.test" } } })
    finally(function() rig:close() end)
    return rig
  end

  -- MySQL gives each job that writes its own transaction.
  for name, case in pairs(database.oracle and {} or CASES) do
    it("takes few round trips for a job with " .. name, function()
      local app = open(case[1], case[2], 'http = { allow = { "pay.test" } }')
      app:ok("run", "--until-idle")
      local spec = app:write("spec/measure_spec.lua", MEASURE:format(app.db.url, JOBS))
      local trips, requests = app:ok("test", spec, { env = app:fixed_clock() }):match "trips: (%d+) requests: (%d+)"
      assert.equal(case[2] == CALL and 30 + JOBS or 0, tonumber(requests))
      assert.equal(30 + JOBS, app:count "ledger WHERE attempt = 1")
      assert.is_true(tonumber(trips) <= JOBS * case[database.name], trips .. " round trips")
    end)
  end

  it("gives a batch of calls the keys, attempts and errors of single jobs", function()
    local rig = start 'listen("a", {})'
    rig.host:mock_http("https://", {})
    for _, batch in ipairs { 1, 100 } do
      rig.declare(([[typed "Said", listen("a", { batch = %d }, function(_, ctx, n)
        if ctx.attempt == 1 and n ~= "a" then ctx:http { url = "https://pay.test/token", body = n } end
        ctx:http { url = "https://pay.test/charge", body = n }
        if n == "c" then ctx:execute "INSERT INTO missing VALUES (1)" end
        assert(n ~= "b" or ctx.attempt > 1)
      end)]]):format(batch))
      local before, sent = #rig.host:requests(), {}
      rig.say "a b c d"
      rig:run()
      rig.host:advance "1h"
      rig:run()
      for _, request in ipairs { unpack(rig.host:requests(), before + 1) } do
        sent[#sent + 1] = request.body .. request.headers["idempotency-key"]:sub(37)
      end
      table.sort(sent)
      assert.equal("a b b-2 b-2 c c-2 c-2 d d-2", table.concat(sent, " "))
      assert.same({ "a d b", "c pending 2" }, { rig.noted(), rig.jobs() })
      assert.matches("^sql: .*spec.lua:%d+", rig:value "SELECT last_error AS value FROM MOONTIDE_JOBS \z
        WHERE status = 'delayed'")
      rig:query "DELETE FROM ledger"
      rig:query "DELETE FROM MOONTIDE_JOBS"
    end
  end)

  it("completes a job although the keys of another job's call cannot be saved", function()
    local rig = start [[listen("a", {}, function(_, ctx, n)
      if n == "calls" then ctx:http { url = "https://pay.test/", json = {} } end
    end)]]
    rig.host:mock_http("https://", {})
    rig:run()
    rig:query "ALTER TABLE MOONTIDE_CALL_KEYS ADD CONSTRAINT refuses CHECK (calls = '')"
    rig.say "calls plain"
    pcall(rig.run, rig)
    rig:query "ALTER TABLE MOONTIDE_CALL_KEYS DROP CONSTRAINT refuses"
    assert.matches("plain", rig.noted())
    assert.equal(0, rig.count "MOONTIDE_JOBS WHERE last_error IS NOT NULL")
  end)

  it("notices a more urgent listener between two jobs of a key", function()
    local rig = start [[typed "Urgent", listen("u", { type = "Urgent", priority = -1 }),
      listen("a", { ordered = true }, function(_, ctx, n)
        if n == "k3" then ctx:emit("Urgent", { n = "urgent" }) end
      end)]]
    rig.say "k1 k2 k3 k4 k5"
    rig:run()
    assert.equal("k1 k2 k3 urgent k4 k5", rig.noted())
  end)

  it("lets a consumer handle a job's event before the next job of the key", function()
    local rig = start [[listen("c", { type = "Noted", start = "beginning" }),
      moontide.aggregate "note" { apply = { Noted = function() end },
        commands = { add = function() return moontide.event("Noted", { n = "event" }) end } },
      listen("a", { ordered = true }, function(_, ctx, n)
        if n == "k3" then assert(ctx:dispatch("note", "1", "add", {})) end
      end)]]
    -- The periodic refresh could reveal a single event by chance.
    rig.say(("k1 k2 k3 k4 k5"):rep(5, " "))
    rig:run()
    assert.equal(("k1 k2 k3 event k4 k5"):rep(5, " "), rig.noted())
  end)

  it("holds a job behind more locked jobs of its key than a claim reads", function()
    local app = open("{ ordered = true, batch = 1 }", "nil")
    app:ok("emit", { stdin = ('{"type":"Said","key":"k","payload":{"n":"n"}}\n'):rep(102) })
    local last = app.db:value "SELECT id FROM MOONTIDE_JOBS ORDER BY due_at DESC, id DESC LIMIT 1"
    local held = app.db:hold(([[SET TRANSACTION ISOLATION LEVEL READ COMMITTED; BEGIN;
      UPDATE MOONTIDE_JOBS SET attempts = 1 WHERE concat(id, '') <> '%s';]]):format(last))
    app:start("run", "--workers", "0")
    process.wait_until(function()
      return app:count "MOONTIDE_JOBS WHERE status <> 'pending'" > 0
    end, 60, "the claim")
    assert.equal(1, app:count "MOONTIDE_JOBS WHERE status = 'held'")
    held.release()
  end)

  if database.name == "postgres" then
    it("runs no handler and counts no attempt if the commit of a claim fails", function()
      local rig = start(('listen("a", { ordered = true }, %s)'):format(CALL))
      rig.host:mock_http("https://", {})
      rig.say "k1 k2"
      rig:query "CREATE SEQUENCE claims"
      rig:query "CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS \z
        $$BEGIN IF nextval('claims') = 1 THEN RAISE serialization_failure; END IF; RETURN NULL; END$$"
      rig:query "CREATE CONSTRAINT TRIGGER refuse AFTER UPDATE ON MOONTIDE_JOBS INITIALLY DEFERRED FOR EACH ROW \z
        WHEN (NEW.status = 'running') EXECUTE FUNCTION refuse()"
      rig:run()
      assert.same({ "k1 k2", 2, 2 }, { rig.noted(), rig.count "ledger WHERE attempt = 1", #rig.host:requests() })
    end)

    it("counts one attempt if the connection ends between a claim and its acknowledgement", function()
      local app = open("{ ordered = true }", "nil")
      app:ok("emit", { stdin = ('{"type":"Said","key":"k","payload":{"n":"n"}}\n'):rep(2) })
      local proxied = proxy.start(app, { cut = "before", at = "^START TRANSACTION" })
      app:ok("--database", proxied.url, "run", "--until-idle")
      assert.is_true(proxied:has_cut())
      assert.same({ 2, 2 }, { app:count "ledger", app:count "ledger WHERE attempt = 1" })
    end)

    it("applies limits.time to a handler's statements, but not to the commit #slow", function()
      local rig = start([[listen("a", { batch = 1 }, function(_, ctx, n)
        if n == "slow" then ctx:execute "UPDATE ledger SET position = 1 FROM pg_sleep(60)" end
      end)]], { limits = { time = "1s" } })
      rig:run()
      rig:query "CREATE FUNCTION nap() RETURNS trigger LANGUAGE plpgsql \z
        AS 'BEGIN PERFORM pg_sleep(3); RETURN NULL; END'"
      rig:query "CREATE CONSTRAINT TRIGGER nap AFTER INSERT ON ledger INITIALLY DEFERRED FOR EACH ROW \z
        EXECUTE FUNCTION nap()"
      rig.say "slow quick"
      rig:run()
      assert.same({ "quick", "slow pending 1" }, { rig.noted(), rig.jobs() })
    end)
  end
end)
