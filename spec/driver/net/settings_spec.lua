-- Tags: #wide
local folder = require "spec.support.folder"
local sender = require "spec.driver.net.sender"

describe("connector settings", function()
  local out, app

  before_each(function()
    out = sender.new ""
    app = out.app
  end)
  after_each(function() app:close() end)

  it("are printed without credentials", function()
    app:configure [[secrets = { hook = "hunter2" }, brokers = {
      a = { url = "amqp://me:hunter2@mq.invalid/v", options = { password = "hunter2" } },
      b = { url = "nats://hunter2@mq.invalid" }, c = { url = "mongodb://mq.invalid/a?x=hunter2" },
      d = { url = "redis://:hunter2?@mq.invalid" }, e = { url = "hunter2" }, unset = { url = env "UNSET" } }]]
    for _, text in ipairs { app:ok "check", app:ok("check", "--json") } do
      assert.matches("amqp://***@mq.invalid/v", text, 1, true)
      assert.not_matches("hunter2", text)
    end
  end)

  it("are checked without connecting", function()
    local function with(url, options)
      return ("brokers = { b = { url = %s, options = { %s } } }"):format(url and ("%q"):format(url), options or "")
    end
    local hook = "http://hook.invalid/"
    for _, case in ipairs {
      { "brokers.b.url is not set", "kafka:t", with() },
      { "must look like kafka://", "kafka:t", with "amqp://me:hunter2@mq.invalid" },
      { "must look like amqp://", "amqp:t", with "amqp://me:hunter2/x@mq.invalid" },
      { "must look like redis://", "redis:t", with "redis://a.invalid,b.invalid" },
      { "database number", "redis:t", with "redis://mq.invalid/x" },
      { "not a Kafka topic", "kafka:a b", with "kafka://a.invalid:1,b.invalid:2" },
      { "not a NATS subject", "nats:a.*", with "nats://mq.invalid" },
      { '"lingr.ms"', "kafka:t", with("kafka://mq.invalid", '["lingr.ms"] = 1') },
      { "manages acks", "kafka:t", with("kafka://mq.invalid", "acks = 0") },
      { "unknown option 'pasword'", "amqp:t", with("amqp://mq.invalid", 'pasword = "hunter2"') },
      { "does not use TLS", "nats:t", with("nats://mq.invalid", 'tls_ca = "ca.pem"') },
      { "readable PEM file", "nats:t", with("tls://mq.invalid", 'tls_key = "hunter2"') },
      { "line break", hook, with(nil, 'headers = { A = "hunter2\\nB: c" }') },
      { "from 1 to 256", hook, with(nil, "concurrency = 0") },
      { "invalid brokers.b;", "kafka:t", 'brokers = { b = "kafka://me:hunter2@mq.invalid" }' },
      { "invalid secrets;", hook, 'secrets = "hunter2"' },
      { "secrets.s is not set", hook, with(), 'secret = "s"' },
      { "whsec_", hook, with() .. ', secrets = { s = "hunter2" }', 'secret = "s"' },
    } do
      app:configure(case[3])
      out:declare(case[2], case[4] or 'broker = "b"')
      local err = app:fails(78, "check")
      assert.matches(case[1], err, 1, true)
      assert.not_matches("hunter2", err)
    end
  end)

  it("name a module that is missing or cannot be loaded", function()
    app:configure 'brokers = { kafka = { url = "kafka://mq.invalid" } }'
    out:declare "kafka:t"
    app:exec("cp", folder.program, "moontide")
    assert.matches("kafka connector is not installed", app:exec("./moontide", "check").err)
    app:write("lib/moontide/connectors/kafka.so", "")
    assert.matches("install the package librdkafka1", app:exec("./moontide", "check").err)
  end)
end)
