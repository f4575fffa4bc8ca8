-- Calls that are in flight during a deployment, and calls that a host cannot make.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local jobs = require "spec.support.jobs"
local kit = require "spec.support.kit"
local process = require "spec.support.process"
local webhook = require "spec.support.webhook_sink"

local CONFIG = [[partitions = 4, retry = { attempts = 1 }, secrets = { mail = env "SPEC_SECRET" },
  http = { allow = { env "SPEC_ALLOWED" }, timeout = "5m" }, outbox = { relay = true },
  lease = { duration = "1m", heartbeat = "200ms", rebalance = "200ms" },]]
local ABLE = { SPEC_SECRET = "s3cret", SPEC_ALLOWED = "127.0.0.1" }
local LOGGED = 'type = "Log", source = "event-capture", start = "beginning"'
local BUSY = [[typed "Plain", listen("plain", { type = "Plain" }),
  listen("other", { type = "Other", source = "event-capture", start = "beginning" }),]]

-- The declarations, and the event type that makes them call.
local CALLERS = {
  ["a job"] = { 'listen("mail", {}, call)', "Said" },
  ["a listener"] = { 'listen("mail", { ' .. LOGGED .. " }, call)", "Log" },
  ["a saga"] = { [[moontide.saga "s" { id = function(e) return e.key end, source = "event-capture",
    starts = { "Log" }, start = "beginning", steps = { { name = "pay", timeout = "1h", pivot = true,
      call = function(event, ctx) call({ payload = { n = "a" } }, ctx) note("mail", { payload = { n = "a" } }, ctx) end
    } } }, listen("unused", {})]], "Log" },
  ["a route"] = { [[moontide.publisher "p" { to = URL, timeout = "5m" }, listen("unused", {}),
    moontide.route "r" { to = "p", source = "event-capture", start = "beginning", types = { "Log" } }]], "Log" },
  ["a publisher"] = { [[moontide.publisher "p" { to = URL, timeout = "5m" },
    listen("stage", {}, function(event, ctx) ctx:publish("p", "T", event.payload) end)]], "Said" },
}

dialect.each(function(database)
  local app, sink

  local function declare(declarations, version)
    app:write("handlers/a.lua", ([[local moontide = require "moontide" local t = moontide.types %s
      local URL = %q
      local function call(event, ctx) ctx:http { url = URL, json = event.payload, bearer = "mail" } end
      return { typed "Said", %s %s }]]):format(jobs.HEAD, sink.url, BUSY, declarations))
    app:write("handlers/version.lua", ('return require("moontide").event_type "V%d" {}'):format(version or 1))
  end

  local function say(names, event_type)
    app:ok("emit", { env = ABLE,
      stdin = names:gsub("(%a+) ?", '{"type":"' .. event_type .. '","key":"%1","payload":{"n":"%1"}}\n') })
  end

  local function start(env) return await.running(app, "run", "--workers", "0", { env = env or ABLE }) end

  local function wait_for(host, count, rows) await.value(host, app.db, "SELECT count(*) FROM " .. rows, count) end

  local function assert_sent_once(host, names)
    wait_for(host, 1, "MOONTIDE_WORKERS WHERE deployment_no = 2")
    host:signal "TERM" -- a killed host would keep the lease of a job that it has just claimed
    assert.equal(0, host:wait(60).code)
    app:ok("run", "--until-idle", { env = ABLE })
    local sent = {}
    for i, request in ipairs(sink:requests()) do sent[i] = request.n end
    assert.equal(names, table.concat(sent, " "))
  end

  before_each(function()
    app = application.new { database = database, config = CONFIG }
    app:write("ledger.sql", app.db:ddl(kit.LEDGER_SQL))
    sink = webhook(app)
  end)

  after_each(function() app:close() end)

  describe("a deployment", function()
    before_each(function() sink:answer { ["*"] = "hang" } end)

    for name, case in pairs(CALLERS) do
      it(("waits for the call of %s, while other work continues"):format(name), function()
        declare(case[1])
        local host = start()
        say("a", case[2])
        sink:wait(1)
        declare(case[1], 2)
        local deploy = app:start("deploy", { env = ABLE })
        wait_for(host, 1, "MOONTIDE_WORKERS WHERE answer = 'drains'")
        say("x", "Plain")
        say("y", "Other")
        wait_for(host, 2, "ledger WHERE consumer IN ('plain', 'other')")
        assert.equal(1, app:count "MOONTIDE_RELEASES WHERE state = 'DEPLOYED'")
        sink:answer {}
        assert.equal(0, deploy:wait(60).code)
        assert_sent_once(host, "a")
      end)
    end

    it("starts no further call until the switch", function()
      declare(CALLERS["a job"][1])
      local host = start()
      say("a", "Said")
      sink:wait(1)
      declare(CALLERS["a job"][1], 2)
      app:start("deploy", { env = ABLE })
      wait_for(host, 1, "MOONTIDE_WORKERS WHERE answer = 'drains'")
      say("b", "Said")
      for count = 1, 2 do
        say("x", "Plain")
        wait_for(host, count, "ledger")
      end
      assert.equal(1, app:count "MOONTIDE_JOBS WHERE listener = 'mail' AND status = 'pending'")
      sink:answer {}
      assert_sent_once(host, "a b")
    end)

    for _, name in ipairs { "a job", "a listener" } do
      it(("lets a worker that has missed the offer finish the call of %s #slow"):format(name), function()
        local case = CALLERS[name]
        declare(case[1])
        local host = start()
        say("a", case[2])
        sink:wait(1)
        say("x", "Other")
        wait_for(host, 1, "ledger")
        process.pause(200) -- a frozen transaction would block SQLite
        host:signal "STOP"
        declare(case[1], 2)
        app:start("deploy", { env = ABLE })
        wait_for(host, 2, "MOONTIDE_RELEASES WHERE state = 'DEPLOYED'")
        host:signal "CONT"
        wait_for(host, 1, "MOONTIDE_WORKERS WHERE answer = 'drains' AND deployment_no = 1")
        sink:answer {}
        assert_sent_once(host, "a")
      end)
    end
  end)

  describe("a host that lacks a setting", function()
    for _, lack in ipairs {
      { "secret", { SPEC_ALLOWED = "127.0.0.1" }, "not set; check its spelling and its environment variable" },
      { "allowed host", { SPEC_SECRET = "s3cret", SPEC_ALLOWED = "mail.test" }, "is not allowed; add it" },
    } do
      for _, name in ipairs { "a job", "a listener", "a saga" } do
        it(("leaves the call of %s to a host with the %s"):format(name, lack[1]), function()
          local case = CALLERS[name]
          declare(case[1])
          local lacking = start(lack[2])
          say("a", case[2])
          await.state(lacking, "a problem in status", function()
            return table.concat(app:json("status", { env = ABLE }).problems):find("config: .*" .. lack[3])
          end)
          wait_for(start(), 1, "ledger WHERE consumer = 'mail' AND attempt = 1")
          assert.equal(1, #sink:requests())
        end)
      end
    end

    it("continues with other keys, and lets no script catch the error", function()
      declare('listen("mail", { ' .. LOGGED .. [[ }, function(event, ctx)
        local function bad() ctx:http { url = "http://mail.test" } end
        if event.key == "a" then pcall(bad) elseif event.key == "b" then ctx:try(bad) end
      end)]])
      local host = start()
      say("a b c", "Log")
      wait_for(host, 2, "CONSUMER_UNDELIVERED_MESSAGES WHERE failure_class = 'config' AND failure_count = 0")
      say("d", "Log")
      wait_for(host, 2, "ledger")
    end)

    it("gives a listener's partitions to a host that can make its calls", function()
      declare(CALLERS["a listener"][1])
      start { SPEC_ALLOWED = "127.0.0.1" }
      local host = start()
      await.value(host, app.db,
        "SELECT count(DISTINCT instance_id) FROM PARTITION_OWNERSHIP WHERE consumer_name = 'mail'", 2)
      say("a b c d e f g h", "Log")
      wait_for(host, 8, "ledger WHERE attempt = 1")
    end)
  end)
end)
