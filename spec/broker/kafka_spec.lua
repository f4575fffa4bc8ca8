local contract = require "spec.broker.contract"

describe("Kafka", function()
  local t = contract("kafka", {
    oversize = 200000, missing = "Unknown topic", no_creation = '["allow.auto.create.topics"] = false',
    quick_handover = '["session.timeout.ms"] = 3000', slow_start = true,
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
end)
