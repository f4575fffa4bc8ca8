-- A single `moontide status` reports messages that nobody applies.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"

local SCRIPT = [[
return require("moontide").listener "notes" { start = "beginning", on = { Put = function(event)
  if event.payload.hang then print "hanging" os.execute "while [ -e hang ]; do sleep 0.1; done" end
end } }]]

dialect.each(function(database)
  describe("status", function()
    local app, host

    local function problems() return table.concat(app:json("status").problems, "\n") end

    before_each(function()
      app = application.new { database = database, handlers = { ["notes.lua"] = SCRIPT },
        config = 'grants = { "os" }, limits = { time = "60s" }, lease = { duration = "120s" }' }
      app:append { { type = "Put" } }
      host = app:start("run", "--workers", "1")
      process.wait_until(function() return app:json("status").consumers[1].position == 1 end, 60, "the first event")
      assert.equal("", problems())
    end)

    after_each(function() app:close() end)

    it("reports waiting events of a killed host, before and after its lease expires", function()
      host:signal_all "STOP" -- or the worker sees its supervisor die and releases its leases
      host:signal_all "KILL"
      host:wait(30)
      assert.equal("", problems())
      app:append { { type = "Put" } }
      assert.matches("'notes' has 1 message.*stalled or has just stopped", problems())
      app.db:execute "UPDATE PARTITION_INSTANCES SET expires_at = started_at"
      assert.matches("'notes' has 1 message.*lease of its host has expired", problems())
    end)

    it("reports old events after the host was stopped", function()
      host:signal "TERM"
      host:wait(30)
      app:append { { type = "Put", occurred_at = "2020-01-01T00:00:00Z" } }
      assert.matches("'notes' has 1 message.*moontide run", problems())
    end)

    it("reports a handler that hangs, until it continues", function()
      app:write("hang", "")
      app:append { { type = "Put", payload = '{"hang":true}' } }
      process.wait_until(function() return host:err():find "hanging" end, 60, "the handler")
      assert.matches("'notes' has 1 message.*stalled", problems())
      app:exec("rm", "hang")
      process.wait_until(function() return problems() == "" end, 60, problems)
    end)
  end)
end)
