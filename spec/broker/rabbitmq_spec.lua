local contract = require "spec.broker.contract"

describe("RabbitMQ", function()
  local t = contract("rabbitmq", { oversize = 1100000, missing = "unroutable", slow_start = true })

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
end)
