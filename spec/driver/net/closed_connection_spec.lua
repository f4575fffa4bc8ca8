-- A connection that the service has closed between two requests uses no attempt.
-- Tags: #wide
local folder = require "spec.support.folder"
local process = require "spec.support.process"
local sender = require "spec.driver.net.sender"

local JOB = [[local m = require "moontide"
return { m.event_type "Due" { store = "typed", fields = { n = m.types.integer() } },
  m.listener "call" { delivery = "deferred", retry = { attempts = 1 }, on = { Due = function(_, ctx)
    for n = 1, 6 do
      ctx:http { url = %q, json = { n = "a" .. n } }
      if n %% 3 == 1 then ctx:http { url = %q, json = {} } end
    end
  end } } }]]

for _, way in ipairs { "tls", "tcp", "both", "reset" } do
  describe("after a service has closed a connection (" .. way .. ")", function()
    local out, app, server, url, closer

    local function received()
      local names, connections = {}, 0
      for connection, name in server:out():gmatch '(%d+) {[^\n]*"n":"(%w+)"' do
        names[#names + 1], connections = name, tonumber(connection)
      end
      return table.concat(names, " "), connections
    end

    before_each(function()
      out = sender.new [[outbox = { relay = true }, http = { allow = { "127.0.0.1" }, ca = "both.pem" },
        brokers = { site = { options = { tls_ca = "both.pem" } } },]]
      app = out.app
      app:shell "openssl req -x509 -newkey ed25519 -nodes -subj /CN=hook -addext subjectAltName=IP:127.0.0.1 \z
        -keyout - >both.pem"
      server = app:launch("/usr/bin/python3", folder.source "spec/driver/net/closing_server.py", "both.pem", way)
      process.wait_until(function() return server:out():find "\n" end, 60, "the service")
      local port, control = server:out():match "(%d+) (%d+)"
      url, closer = "https://127.0.0.1:" .. port, "http://127.0.0.1:" .. control
    end)
    after_each(function() app:close() end)

    it("a job sends each request once, and still reuses open connections", function()
      app:write("handlers/a.lua", JOB:format(url, closer))
      app:ok("emit", { stdin = '{"type":"Due","payload":{"n":1}}' })
      app:ok("run", "--until-idle")
      local names, connections = received()
      assert.equal("a1 a2 a3 a4 a5 a6", names)
      assert.is_true(connections < 6)
    end)

    it("a webhook is sent once, without a failure", function()
      out:declare(url, 'broker = "site"')
      local host = app:start("run", "--workers", "0")
      for n = 1, 2 do
        out:say("a" .. n)
        process.wait_until(function() return received():find("a" .. n) end, 60, "the webhook")
        assert.equal(0, app:shell("curl -sf --noproxy '*' -d {} " .. closer).code)
      end
      assert.equal("a1 a2", (received()))
      assert.not_matches("connection", host:err())
    end)
  end)
end
