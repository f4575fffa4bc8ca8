-- Tags: #wide
local broker = require "spec.support.broker"
local contract = require "spec.driver.net.contract"
local process = require "spec.support.process"

describe("RabbitMQ", function()
  local t = contract("rabbitmq", { oversize = 1100000, missing = "unroutable", slow_start = true, no_log = true })

  it("publishes persistent messages through an exchange", function()
    t.sender:say "a1"
    t.sender:declare(t.address .. ".paid", 'exchange = "absent"')
    assert.matches("no exchange 'absent'", t.sender:run(75).err)
    t.sender:declare(t.address .. ".paid", 'exchange = "amq.topic"')
    t.sender:run()
    local message = t.server:read(t.topic)[1]
    assert.same({ 2, "Heard", t.app:json("outbox").messages[1].event_id },
      { message.delivery_mode, message.type, message.message_id })
  end)

  local function pika(code)
    broker.python(t.app, { "-c", ([[import pika
channel = pika.BlockingConnection(pika.URLParameters(%q)).channel()
channel.confirm_delivery()
queue = %q
%s]]):format(t.server.url, t.topic, code) })
  end

  local function use(kind)
    t.topic = t.server:topic(t.server:new_name() .. "-" .. kind)
    t.address = "amqp:" .. t.topic
    t.inbox:declare()
  end

  it("parks an unroutable message and sends its neighbours once #slow", function()
    pika 'channel.queue_bind(queue, "amq.match", arguments={"ce-partitionkey": "b"})'
    t.sender:declare("amqp:x", 'exchange = "amq.match"')
    t.sender:say "a1 b1 b2 b3"
    local host = t.app:start "run"
    process.wait_until(function() return t.sender:rows()[4] == "published 1" end, 60, function() return host:err() end)
    assert.equal(3, #t.server:read(t.topic))
    process.wait_until(function()
      t.sender:say "b4"
      return t.sender:rows()[1]:find "parked"
    end, 60, function() return host:err() end)
  end)

  it("receives headers that dead-lettering has made larger than a frame", function()
    pika [[channel.queue_declare(queue + "x", arguments={
  "x-message-ttl": 0, "x-dead-letter-exchange": "", "x-dead-letter-routing-key": queue})
channel.basic_publish("", queue + "x", "1",
  pika.BasicProperties(message_id="1", type="T", headers={"trace": "x" * 131000}))
while channel.queue_declare(queue, passive=True).method.message_count == 0: pass]]
    t.inbox:send(2, 2)
    t.inbox:declare()
    t.inbox:run()
    assert.equal("1 2", t.inbox:payloads())
  end)

  it("stores one dead letter for deliveries that differ only in their count", function()
    t.inbox:declare()
    t.inbox:run()
    t.server:send(t.topic, { { body = "{}", headers = { n = "1" } },
      { body = "{}", headers = { n = "1", ["x-delivery-count"] = "1" } } })
    t.inbox:run()
    assert.same({ 2, 1 }, { t.inbox:state().refused, t.inbox:state().dead_letters })
  end)

  for _, kind in ipairs { "single", "quorum", "stream" } do
    it("reads a " .. kind .. " queue from its start, and continues after a restart #slow", function()
      use(kind)
      for first = 1, 5, 2 do
        t.inbox:send(first, first + 1)
        local host = t.inbox:start()
        t.inbox:await("stored", first + 1)
        t.inbox:await("lag", 0)
        host:signal "TERM"
        host:wait()
      end
      assert.same({ "1 2 3 4 5 6", 0 }, { t.inbox:payloads(), t.inbox:state().duplicate })
    end)
  end

  it("reads a recreated stream from its start, whether it is shorter or longer #slow", function()
    use "stream"
    for _, range in ipairs { { 1, 3 }, { 4, 4 }, { 5, 8 } } do
      t.server:delete(t.topic)
      t.server:topic(t.topic)
      t.inbox:send(unpack(range))
      t.inbox:run()
    end
    assert.equal("1 2 3 4 5 6 7 8", t.inbox:payloads())
  end)

  it("reports what a stream's retention deleted unread #slow", function()
    use "capped"
    t.inbox:send(1, 1)
    t.inbox:run()
    local messages = {}
    for i = 1, 60 do messages[i] = t.inbox.message(i + 1, ("%q"):format(("x"):rep(10000))) end
    t.server:send(t.topic, messages)
    t.inbox:run()
    local lost = t.inbox:problems():match "gap: the broker deleted up to (%d+) unread"
    local state, events = t.inbox:state(), t.inbox:events()
    assert.same({ 1, "61" }, { state.gaps, events[#events].metadata.message_id })
    -- A stream also uses offsets for its own records, so the count is an upper limit.
    assert.is_true(state.stored < 61 and state.stored + lost >= 61)
  end)
end)
