-- Tags: #wide
local await = require "spec.support.await"
local contract = require "spec.driver.net.contract"
local folder = require "spec.support.folder"

describe("NATS JetStream", function()
  local t = contract("nats", { oversize = 200000, missing = "no JetStream stream" })

  it("deduplicates a repeated send, but not the same id on another subject", function()
    t.sender:say "a1"
    for _, step in ipairs { { "", 1 }, { "", 1 }, { ".other", 2 } } do
      t.sender:declare(t.address .. step[1])
      assert.equal(1, t.app:json("run", "--until-idle").relayed)
      assert.equal(step[2], #t.server:read(t.topic))
      t.app:exec("sqlite3", "moontide.db", "UPDATE OUTBOX SET status = 'pending'")
    end
  end)

  it("reads empty headers, and a header named Status, as ordinary ones", function()
    local empty, status = t.inbox.message(1), t.inbox.message(2, "")
    empty.headers.a, empty.headers.z, status.headers.Status = "", "", "503"
    t.server:send(t.topic, { empty, status, t.inbox.message(3) })
    t.inbox:declare 'map = function(message) return { payload = { message.headers.a or message.headers.status } } end'
    t.inbox:run()
    assert.equal('[""] ["503"] {}', t.inbox:payloads())
  end)

  it("reports no gap for messages of other subjects #slow", function()
    local other = t.inbox.message(2)
    other.suffix = ".other"
    t.server:send(t.topic, { t.inbox.message(1), other, t.inbox.message(3) })
    t.inbox:declare()
    t.inbox:run()
    t.server:trim(t.topic, 3)
    t.inbox:run()
    assert.same({ "1 3", 0 }, { t.inbox:payloads(), t.inbox:state().gaps })
  end)

  it("logs in with a credentials file, and skips a server that is down #slow", function()
    local server = t.app:launch("/usr/bin/python3", folder.source "spec/driver/net/nats_operator.py")
    await.state(server, "the server's greeting", function()
      local port = server:out():match " (%d+)\n"
      local client = port and require("socket").connect("127.0.0.1", port)
      if not client then return false end
      client:settimeout(60)
      local greeting = client:receive()
      client:close()
      return greeting
    end)
    local url = "nats://127.0.0.1:" .. server:out():gsub("(%d+) (%d+)\n", "%1,127.0.0.1:%2")
    t.sender:say "a1"
    t.app:configure(t.server:config(url, 'credentials = "user.creds"'))
    assert.matches("no JetStream stream", t.sender:run(75).err)
    t.app:configure(t.server:config((url:gsub("[%d.:]+,", "")), 'credentials = "forged.creds"'))
    assert.matches("Authorization Violation", t.sender:run(75).err)
  end)
end)
