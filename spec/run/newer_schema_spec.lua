-- A running host after a later release has migrated its database. Changes to MOONTIDE_SCHEMA stand in for that release.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local process = require "spec.support.process"
local proxy = require "spec.support.proxy"

local ADD, KEY = "/v1/commands/counter/A/add", ("abc"):rep(8)
local REFUSAL = "a newer release has migrated the database.* upgrade moontide"
local ADDED = { aggregate_type = "counter", aggregate_id = "A", type = "Added", payload = '{"by":1}' }

dialect.each(function(database)
  describe("a host on a newer schema", function()
    local app

    before_each(function()
      app = application.new { database = database, config = ("workers = 1, secrets = { shop = %q },"):format(KEY),
        handlers = { ["spec.lua"] = http.HANDLERS, ["hooks.lua"] = [[return require("moontide").inbox "hooks" {
          from = "http:", signature = "github", secret = "shop" }]] } }
      app:shorten_leases()
    end)
    after_each(function() app:close() end)

    local function exclude()
      app.db:execute "UPDATE MOONTIDE_SCHEMA SET version = version + 1, oldest_program = oldest_program + 1"
    end

    -- Waits until the supervisor is connected, and has taken over the worker's heartbeats.
    local function start(...)
      local host = await.running(app, ...)
      await.reloads(host, app.db, 0)
      for _ = 1, 3 do
        local last = app.db:value "SELECT last_heartbeat FROM PARTITION_INSTANCES"
        await.state(host, "a heartbeat", function()
          return app.db:value "SELECT last_heartbeat FROM PARTITION_INSTANCES" ~= last
        end)
      end
      return host
    end

    local function assert_refused(host)
      local result = host:wait(60)
      assert.equal(3, result.code, result.err)
      assert.matches(REFUSAL, result.err)
    end

    it("exits at its next heartbeat, which it does not store", function()
      local host = start("run")
      await.frozen(host, app.db)
      local beat = app.db:value "SELECT max(last_heartbeat) FROM PARTITION_INSTANCES"
      exclude()
      host:signal_all "CONT"
      assert_refused(host)
      assert.equal(0, app:count(("PARTITION_INSTANCES WHERE last_heartbeat > '%s'"):format(beat)))
    end)

    it("lets no fenced worker join again #wide", function()
      local host = start("run")
      local worker = host:worker()
      await.frozen(host, app.db)
      exclude()
      app.db:execute "DELETE FROM PARTITION_MEMBERS; DELETE FROM PARTITION_INSTANCES"
      process.signal(worker, "CONT")
      await.state(host, "the worker's exit", function()
        return process.read_file("/proc/" .. worker .. "/stat"):find "%) Z " or app:count "PARTITION_INSTANCES" > 0
      end)
      assert.equal(0, app:count "PARTITION_INSTANCES")
      host:signal_all "CONT"
      assert_refused(host)
    end)

    it("exits without a supervisor too #wide", function()
      app:append { ADDED }
      app:ok("run", "--until-idle")
      -- The run waits for a partition of an instance that never expires.
      app.db:execute [[INSERT INTO PARTITION_INSTANCES (instance_id, started_at, last_heartbeat, expires_at,
        schema_version) VALUES ('other', '2020-01-01', '2020-01-01', '2100-01-01', 3)]]
      app.db:execute "UPDATE PARTITION_OWNERSHIP SET instance_id = 'other'"
      app:append { ADDED }
      local run = app:start("run", "--until-idle")
      await.logged(run, "waiting for partitions")
      exclude()
      assert_refused(run)
    end)

    it("answers each kind of write with 503, and stores nothing", function()
      local api = http.serve(app)
      app:write("signed", "{}")
      local signature = "sha256="
        .. app:shell("openssl dgst -sha256 -binary -hmac " .. KEY .. " signed | basenc --base16 -w0 | tr A-F a-f").out
      local function write(round, operation)
        return {
          api:post(ADD, { by = 1 }).code,
          api:post("/v1/events", http.added("B", { by = 1 })).code,
          api:post("/inbox/hooks", "{}",
            { ["X-GitHub-Delivery"] = round, ["X-GitHub-Event"] = "push", ["X-Hub-Signature-256"] = signature }).code,
          api:post("/v1/consumers/sum/" .. operation, "{}").code,
        }
      end
      local function stored()
        return { app:count(), app:count "EVENT_CAPTURE_RECORDS", app:count "CONSUMERS WHERE state = 'PAUSED'" }
      end
      assert.same({ 200, 200, 200, 200 }, write("first", "pause"))
      -- Only the server continues, so no heartbeat stops it.
      local server = api:pid()
      await.frozen(api.host, app.db)
      process.signal(server, "CONT")
      exclude()
      assert.same({ 503, 503, 503, 503 }, write("second", "resume"))
      assert.same({ 2, 1, 1 }, stored())
      api.host:signal_all "CONT"
      assert_refused(api.host)
    end)

    it("stays, and replaces its workers, if only the version has risen #wide", function()
      local api = http.serve(app)
      app.db:execute "UPDATE MOONTIDE_SCHEMA SET version = version + 1"
      await.replace_worker(api.host, app.db, "KILL")
      assert.equal(200, api:post(ADD, { by = 7 }).code)
      await.value(api.host, app.db, "SELECT total FROM totals", "7")
      api:stop()
    end)

    if database.name ~= "sqlite" then
      it("exits if the migration ran while it was disconnected #wide", function()
        app:ok("run", "--until-idle")
        local proxied = proxy.start(app, {})
        local host = start("run", "--database", proxied.url)
        proxied:leave()
        await.outage(host)
        exclude()
        proxied:come_back()
        assert_refused(host)
      end)
    end
  end)
end)
