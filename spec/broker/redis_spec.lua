local contract = require "spec.broker.contract"

describe("Redis streams", function()
  local t = contract("redis", {})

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
end)
