local contract = require "spec.broker.contract"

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
end)
