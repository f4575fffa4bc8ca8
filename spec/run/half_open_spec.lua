-- A half-open connection: the server is gone, or a proxy keeps the connection open without forwarding.
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local ledger = require "spec.support.ledger"
local process = require "spec.support.process"
local proxy = require "spec.support.proxy"

-- The liveness check starts after `limits.time` plus five seconds and takes 2 s. A handler may block for longer than
-- that.
local CONFIG = [[partitions = 12, limits = { time = "100ms" },
  retry = { attempts = 1000, delay = "10ms", factor = 1, jitter = 0 },
  lease = { duration = "1s", heartbeat = "200ms", rebalance = "200ms" }, poll = { max_interval = "20ms" }]]

-- failover_spec.lua covers MariaDB.
dialect.only("postgres", function(database)
  describe("a connection that has gone silent", function()
    local app, proxied

    before_each(function()
      app = application.new { database = database, config = CONFIG }
      ledger.add(app)
      app:ok("run", "--until-idle")
      proxied = proxy.start(app, {})
      proxied.url = proxied.url .. "&connect_timeout=5"
    end)

    after_each(function() app:close() end)

    local function wait_for(count, host)
      process.wait_until(function() return app:count "ledger" == count end, 30, function() return host:err() end)
    end

    it("is dropped and reopened by the host, whose work another host has done meanwhile", function()
      local host = app:start("run", "--workers", "1", "--database", proxied.url)
      app:append { {}, {} }
      wait_for(2, host)
      local connections = await.connections(host)
      proxied.process:signal "STOP" -- its end of each connection still accepts data
      local other = app:start("run", "--workers", "1")
      app:append { { aggregate_id = "A-2" }, {}, { aggregate_id = "A-3" } }
      wait_for(5, other)
      await.dropped(host, connections)
      await.logged(host, "the database does not answer", 2) -- the worker's and the supervisor's
      proxied.process:signal "CONT"
      other:signal "TERM"
      assert.equal(0, other:wait(30).code, other:err())
      app:append { {}, { aggregate_id = "A-4" } }
      wait_for(7, host)
      host:signal "TERM"
      assert.equal(0, host:wait(30).code, host:err())
      assert.same({}, ledger.faults(app))
    end)

    it("is reported by the next statement when a rollback is not awaited #slow", function()
      local stalling = proxy.start(app, { stall = "ROLLBACK" })
      local host = app:start("run", "--until-idle", "--database", stalling.url .. "&connect_timeout=2")
      await.logged(host, "the database does not answer")
      stalling.process:signal "CONT"
    end)

    it("is reported with its reason when the unanswered statement is a rollback", function()
      app:close()
      -- Only a session without prepared statements awaits the rollback of a read.
      app = application.new { database = database, config = CONFIG .. ", prepare = false" }
      ledger.add(app)
      local stalling = proxy.start(app, { stall = "ROLLBACK" })
      local host = app:start("run", "--until-idle", "--database", stalling.url .. "&connect_timeout=2")
      await.logged(host, "the connection to the database is lost")
      stalling.process:signal "CONT"
      assert.matches("is lost: the database does not answer", host:err(), 1, true)
    end)
  end)
end)
