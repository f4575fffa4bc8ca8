-- Tags: #wide
local contract = require "spec.driver.net.contract"
local process = require "spec.support.process"

describe("Kafka", function()
  local t = contract("kafka", {
    oversize = 200000, missing = "Unknown topic", no_creation = '["allow.auto.create.topics"] = false',
    quick_handover = '["session.timeout.ms"] = 3000', slow_start = true, repeats_headers = true,
  })

  it("chooses partitions as the Java client does, and passes options through", function()
    local reference, partitions = {}, {}
    for key in ("abcdefgh"):gmatch "." do
      reference[#reference + 1] = { key = key, headers = { a = "b" }, body = "1" }
    end
    t.server:send(t.topic, reference)
    t.app:configure(t.server:config(nil, '["compression.type"] = "lz4", ["linger.ms"] = 1'))
    t.sender:say "a1 b1 c1 d1 e1 f1 g1 h1"
    t.sender:run()
    local records = t.server:read(t.topic)
    assert.equal(16, #records)
    for _, record in ipairs(records) do
      partitions[record.key] = partitions[record.key] or record.partition
      assert.equal(partitions[record.key], record.partition)
    end
  end)

  it("reads the last of repeated headers, and marks tombstones", function()
    local inbox = t.inbox
    local first, second, deleted, empty = inbox.message(1), inbox.message(2), inbox.message(3), inbox.message(4, "")
    first.repeated, second.repeated = { ["event-id"] = "cause" }, { ["event-id"] = "cause" }
    deleted.body = nil
    t.server:send(t.topic, { first, second, deleted, empty, { headers = {}, partition = 0 } })
    inbox:declare 'map = function(message) if message.id or not message.tombstone then return {} end end'
    inbox:run()
    local found = {}
    for i, event in ipairs(inbox:events()) do found[i] = { event.metadata.message_id, event.metadata.tombstone } end
    assert.same({ { "1" }, { "2" }, { "3", true }, { "4" } }, found)
    assert.equal(1, inbox:state().ignored)
  end)

  it("starts at the end with auto.offset.reset = latest, and misses nothing afterwards #slow", function()
    t.app:configure(t.server:config(nil, '["auto.offset.reset"] = "latest"'))
    t.inbox:send(1, 2)
    t.inbox:declare()
    t.inbox:run()
    t.inbox:send(3, 4)
    t.inbox:run()
    t.server:grow(t.topic)
    local added = t.inbox.message(5)
    added.partition = 3
    t.server:send(t.topic, { added })
    t.inbox:run()
    assert.equal("3 4 5", t.inbox:payloads())
  end)

  -- The client learns of a partition's end only when a fetch has waited in vain.
  for state, wait in pairs { idle = 10, ["catching up"] = 2000 } do
    it("reads a topic that is created long after its deletion, which found the inbox " .. state .. " #slow", function()
      t.app:configure(t.server:config(nil, '["fetch.wait.max.ms"] = ' .. wait))
      t.inbox:declare(t.inbox.BY_POSITION)
      t.inbox:send(1, 2)
      local host = t.inbox:start()
      t.inbox:await("stored", 2)
      t.server:delete(t.topic)
      process.wait_until(function() return host:err():find "cannot receive" end, 60, "the outage")
      t.server:topic(t.topic)
      t.inbox:send(3, 4)
      t.inbox:await("stored", 4)
    end)
  end

  for _, strategy in ipairs { "range", "cooperative-sticky" } do
    it("shares a topic among workers that come and go, with the strategy " .. strategy .. " #slow", function()
      t.app:configure(t.server:config(nil, ('["partition.assignment.strategy"] = %q'):format(strategy)))
      t.inbox:declare(t.inbox.BY_POSITION)
      local hosts = {}
      for round = 0, 3 do
        local messages = {}
        for i = 1, 6 do
          messages[i] = t.inbox.message(6 * round + i)
          messages[i].partition = i % 3
        end
        if round < 3 then hosts[round] = t.inbox:start() else hosts[0]:signal "TERM" end
        t.server:send(t.topic, messages)
        t.inbox:await("stored", 6 * round + 6)
      end
      t.inbox:await("lag", 0)
      assert.same({ 24, 0 }, { #t.inbox:events(), t.inbox:state().dead_letters })
    end)
  end
end)
