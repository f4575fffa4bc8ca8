-- The reason that hosts and `status` give for a consumer that no host runs.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"

local CONFIG = 'partitions = 2, reload = { watch = false }, poll = { max_interval = "20ms" }, '
  .. 'lease = { duration = "6s", heartbeat = "200ms", rebalance = "200ms" }'

local function saga(names, handlers)
  local steps = names:gsub("%a+",
    '{ name = "%0", to = "out", command = "Do", succeeds = "Done_%0", timeout = "1h", compensate = false },')
  return ([[local m = require "moontide"
    return { m.publisher "out" { to = "stdout:" },
      m.saga "order" { start = "beginning", starts = { "Paid" }, id = function(e) return e.key end,
        steps = { %s }, %s } }]]):format(steps, handlers or "")
end

dialect.each(function(database)
  describe("a saga that waits on all hosts", function()
    local app

    before_each(function() app = application.new { database = database, config = CONFIG } end)
    after_each(function() app:close() end)

    local function write(name, script)
      app:write(name .. "/handlers/order.lua", script)
      app:write(name .. "/moontide.conf.lua", app:read "moontide.conf.lua")
      return "--config", name .. "/moontide.conf.lua"
    end

    local function status() return app:moontide("--config", "old/moontide.conf.lua", "status").out end

    it("is said to lack a host with the newest scripts only after that host has left", function()
      local api = http.serve(app, write("old", saga "charge ship"))
      local old = api.host
      app:append { { aggregate_id = "O-1", type = "Paid" } }
      await.state(old, "the saga", function() return app:count "SAGA_INSTANCES" == 1 end)
      local option, path = write("new", saga("ship", "on = { Noted = function() end }"))
      local new = await.running(app, option, path, "run", "--workers", "1")
      await.logged(old, "continuing with this host's code")
      app:append { { aggregate_id = "O-1", type = "Noted" } }

      local report
      await.state(old, "the stop", function()
        report = status()
        return old:err():find "only later scripts" and report:find "has stopped"
      end)
      assert.matches("saga 'order' has stopped: a running host has the scripts .* but cannot run it", report)
      assert.not_matches("no running host has", report .. old:err() .. new:err() .. api:get "/readyz".json.warning)
      assert.not_matches("start a host", report)

      new:signal "TERM"
      new:wait(30)
      await.logged(old, "has stopped: no running host has the scripts")
      assert.matches("saga 'order' has stopped: no running host has the scripts", status())
    end)
  end)
end)
