-- Tags: #wide
local contract = require "spec.driver.net.contract"

describe("Redis streams", function()
  local t = contract("redis", { repeats_headers = true })

  local function cli(...) return t.app:exec("redis-cli", "-u", t.server.url .. "/3", ...).out end

  it("selects the database, waits while the key has another type, and trims the stream", function()
    t.app:configure(t.server:config(t.server.url .. "/3", "max_length = 2"))
    t.sender:say(("a1 "):rep(10), { a1 = 5000 })
    cli("SET", t.topic, "text")
    assert.matches("WRONGTYPE", t.sender:run(75).err)
    cli("DEL", t.topic)
    t.sender:run()
    assert.equal(2, tonumber(cli("XLEN", t.topic)))
  end)

  local function call(...) return t.app:exec("redis-cli", "-u", t.server.url, ...).out end

  local function set_for_spec(name, value)
    local before = call("CONFIG", "GET", name):match "\n(%S+)"
    call("CONFIG", "SET", name, value)
    return function() call("CONFIG", "SET", name, before) end
  end

  it("parks a message above proto-max-bulk-len and sends its neighbours", function()
    finally(set_for_spec("proto-max-bulk-len", "1mb"))
    t.app:configure(t.server:config() .. 'limits = { payload = "32MiB" }')
    t.sender:say("a1 b1 c1 d1 d2", { b1 = 1100000, c1 = 12000000 })
    t.sender:run()
    assert.same({ "published 1", "parked 1", "parked 1", "published 1", "published 1" }, t.sender:rows())
  end)

  it("receives from a server that has reached maxmemory", function()
    t.inbox:declare()
    t.inbox:run()
    t.inbox:send(1, 2)
    finally(set_for_spec("maxmemory", "1"))
    assert.matches("OOM", call("SET", "a", "b"))
    t.inbox:run()
    assert.equal("1 2", t.inbox:payloads())
  end)

  it("reports pending entries that were trimmed as gaps, also on a retry", function()
    call("XGROUP", "CREATE", t.topic, "moontide-in", "0")
    t.inbox:send(1, 4)
    call("XREADGROUP", "GROUP", "moontide-in", "moontide", "STREAMS", t.topic, ">")
    t.server:trim(t.topic, 2)
    t.inbox:declare(t.inbox.BY_POSITION)
    t.inbox:run()
    assert.same({ changed = 0, refused = 2 }, t.app:json("inbox", "retry", "--all"))
    assert.same({ "3 4", 2 }, { t.inbox:payloads(), t.inbox:state().gaps })
  end)

  it("reports no gap for an entry that another reader of the group has acknowledged", function()
    t.inbox:declare()
    t.inbox:run()
    t.inbox:send(1, 3)
    local read = call("XREADGROUP", "GROUP", "moontide-in", "moontide", "STREAMS", t.topic, ">")
    assert.equal(1, tonumber(call("XACK", t.topic, "moontide-in", read:match "\n%d+%-%d+\n.-\n(%d+%-%d+)\n")))
    t.inbox:run()
    assert.same({ "1 3", 0 }, { t.inbox:payloads(), t.inbox:state().gaps })
  end)

  it("reports an unread entry that was deleted between others #slow", function()
    t.inbox:declare()
    t.inbox:run()
    t.inbox:send(1, 3)
    call("XDEL", t.topic, call("XRANGE", t.topic, "-", "+"):match "%d+%-%d+.-(%d+%-%d+)")
    t.inbox:run()
    assert.matches("deleted 1 unread message ", t.inbox:problems())
    assert.equal("1 3", t.inbox:payloads())
  end)

  it("reports a recreated stream with generated ids once, whether it is shorter or longer #slow", function()
    t.inbox:declare 'map = function(message) return { id = message.position, type = "T", payload = {} } end'
    for round, length in ipairs { 2, 1, 3 } do
      call("DEL", t.topic)
      for _ = 1, length do call("XADD", t.topic, "*", "a", "b") end
      assert.equal(round > 1, t.inbox:run().err:find "was recreated" ~= nil)
      assert.not_matches("was recreated", t.inbox:run().err)
    end
    assert.equal(6, #t.inbox:events())
  end)

  it("passes the fields of a plain entry to map", function()
    call("XADD", t.topic, "*", "orderId", "7", "orderid", "8", "data", "x")
    t.inbox:declare 'map = function(message) return { id = 1, type = "T", payload = message.fields } end'
    t.inbox:run()
    assert.same({ orderId = "7", orderid = "8", data = "x" }, t.inbox:events()[1].payload)
  end)
end)
