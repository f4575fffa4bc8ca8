-- The part of spec.driver.net.contract about pauses, lag, and sources that lose messages.
local assert = require "luassert"
local it = require("busted").it
local process = require "spec.support.process"

return function(t, traits)
  local slow = t.name == "redis" and "" or " #slow"

  it("leaves messages in the broker during a pause, and shows them as lag" .. slow, function()
    t.inbox:declare()
    t.inbox:send(1, 1)
    t.inbox:start()
    t.inbox:await("stored", 1)
    assert.matches("inbox 'in' is paused", t.app:ok("inbox", "pause", "in"))
    t.inbox:send(2, 4)
    t.inbox:await("lag", 3)
    assert.matches("3 +paused", t.app:moontide "status".out)
    assert.equal("1", t.inbox:payloads())
    t.app:ok("inbox", "resume", "in")
    t.inbox:await("stored", 4)
    t.inbox:await("lag", 0)
    assert.equal("1 2 3 4", t.inbox:payloads())
  end)

  if traits.no_log then return end

  -- Redis repeats positions only if the sender chooses the ids.
  local function send(first, last)
    local messages = {}
    for n = first, last do
      messages[n - first + 1] = t.inbox.message(n)
      messages[n - first + 1].entry = ("%d-1"):format(n - first + 1)
    end
    t.server:send(t.topic, messages)
  end

  local function recreate()
    t.server:delete(t.topic)
    if t.server.scheme ~= "redis" then t.server:topic(t.topic) end
  end

  it("gives the messages of a recreated source new positions, and keeps the old ones" .. slow, function()
    t.inbox:declare(t.inbox.BY_POSITION)
    for _, range in ipairs { { 1, 2 }, { 3, 5 }, { 6, 6 } } do
      recreate()
      send(unpack(range))
      assert.equal(range[1] > 1, t.inbox:run().err:find "was recreated" ~= nil)
    end
    assert.equal("1 2 3 4 5 6", t.inbox:payloads())
    local events, first = t.inbox:events(), ({ kafka = t.topic .. "/0/0", nats = "1", redis = "1-1" })[t.server.scheme]
    assert.same({ first, first .. "@1", first .. "@2" },
      { events[1].metadata.message_id, events[3].metadata.message_id, events[6].metadata.message_id })
  end)

  it("follows a source that is recreated while it reads #slow", function()
    t.inbox:declare(t.inbox.BY_POSITION)
    recreate()
    send(1, 2)
    local host = t.inbox:start()
    for _, range in ipairs { { 3, 6 }, { 7, 10 } } do
      t.inbox:await("stored", range[1] - 1)
      t.inbox:await("lag", 0)
      process.signal(host.pid, "STOP")
      recreate()
      send(unpack(range))
      process.signal(host.pid, "CONT")
    end
    t.inbox:await("stored", 10)
    assert.equal("1 2 3 4 5 6 7 8 9 10", t.inbox:payloads())
  end)

  it("reports unread messages that the broker deleted, until the gap is deleted" .. slow, function()
    t.inbox:declare()
    t.inbox:send(1, 2)
    t.inbox:run()
    t.inbox:send(3, 6)
    t.server:trim(t.topic, 5)
    t.inbox:run()
    assert.equal("1 2 6", t.inbox:payloads())
    assert.matches("^inbox 'in' has 1 gap: the broker deleted [up to]*3 unread messages [^\n]*$", t.inbox:problems())
    t.app:ok("inbox", "delete", "--all")
    t.inbox:run()
    assert.equal("", t.inbox:problems())
  end)

  it("reports no gap for messages that it has read, and one if nothing is left #slow", function()
    t.inbox:declare()
    t.inbox:send(1, 2)
    t.inbox:run()
    t.server:trim(t.topic, 2)
    t.inbox:run()
    assert.equal("", t.inbox:problems())
    t.inbox:send(3, 4)
    t.server:trim(t.topic, t.server.scheme == "redis" and 2 or 4)
    t.inbox:run()
    t.inbox:send(5, 5)
    t.inbox:run()
    assert.equal("1 2 5", t.inbox:payloads())
    assert.matches("has 1 gap: the broker deleted [up to]*2 unread", t.inbox:problems())
  end)
end
