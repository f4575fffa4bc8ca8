-- The rules that every broker connector follows. Returns the state of the current spec:
-- server, sender, app, inbox, topic and address.
local busted = require "busted"
local assert = require "luassert"
local broker = require "spec.support.broker"
local process = require "spec.support.process"
local receiver = require "spec.driver.net.receiver"
local receiving = require "spec.driver.net.contract_inbox"
local source = require "spec.driver.net.contract_source"
local sender = require "spec.driver.net.sender"
local varied = require "spec.driver.net.contract_varied"

local it = busted.it

local function publishing(t, traits)
  it("publishes CloudEvents with the payload unchanged", function()
    t.sender:declare(t.address, "", sender.ROUTE)
    t.app:append { sender.ODD }
    t.sender:run()
    local message = t.server:read(t.topic)[1]
    assert.equal(sender.ODD.payload, message.body)
    t.sender:assert_odd(message, t.server.scheme)
  end)

  it("uses TLS, and treats a wrong password or certificate as an outage", function()
    local url, trust = t.server.tls_url, ("tls_ca = %q"):format(t.server.tls_ca)
    t.sender:say "a1 b1 a2 a3 b2"
    for _, case in ipairs {
      { url:gsub("secret", "hunter2"), trust, "[Aa]uth" },
      { url, "", "SSL" },
      { url:gsub("localhost", "127.0.0.1"), trust, "SSL" },
    } do
      t.app:configure(t.server:config(case[1], case[2]))
      local err
      process.wait_until(function() -- a busy broker may not answer before the run gives up
        err = t.sender:run(75).err
        assert.is_nil(err:find "hunter2" or err:find "secret")
        return not err:find "timed out"
      end, 60, function() return "an answer of the broker\n" .. err end)
      assert.matches(case[3], err)
    end
    t.app:configure(t.server:config(url, trust))
    t.sender:run()
    assert.same({ a = "a1 a2 a3", b = "b1 b2" }, sender.by_key(t.server:read(t.topic)))
    assert.equal("published 1", t.sender:rows()[1])
  end)

  it("trusts only tls_ca, accepts a certificate for an address, and limits the handshake #slow", function()
    local front = t.server:tls_front(t.app)
    local function run(url, ca, env)
      t.app:configure(t.server:config(url, ("tls_ca = %q"):format(ca)))
      return t.app:moontide("run", "--until-idle", { env = env })
    end
    t.sender:say "a1"
    local refused = run(t.server.tls_url, front.ca, { SSL_CERT_FILE = t.server.tls_ca })
    assert.equal(75, refused.code)
    assert.matches("SSL", refused.err)
    assert.matches("[Tt]ime", run(front.frozen_url, front.ca).err)
    assert.same({ "pending 0" }, t.sender:rows())
    assert.equal(0, run(front.url, front.ca).code)
    assert.same({ "published 1" }, t.sender:rows())
  end)

  if traits.oversize then
    it("parks oversized messages and sends their neighbours", function()
      t.app:configure(t.server:config() .. 'limits = { payload = "4MiB" }')
      t.sender:say("a1 b1 c1 d1 e1 f1", { b1 = traits.oversize, d1 = 1500000 })
      t.sender:run()
      assert.same({ "published 1", "parked 1", "published 1", "parked 1", "published 1", "published 1" },
        t.sender:rows())
      assert.same({ a = "a1", c = "c1", e = "e1", f = "f1" }, sender.by_key(t.server:read(t.topic)))
    end)
  end

  if traits.missing then
    it("waits for a missing destination", function()
      local name = t.server:new_name()
      t.sender:declare(t.server.scheme .. ":" .. name)
      t.app:configure(t.server:config(nil, traits.no_creation))
      t.sender:say "a1 b1"
      assert.matches(traits.missing, t.sender:run(75).err)
      assert.same({ "pending 0", "pending 0" }, t.sender:rows())
      t.server:topic(name)
      t.sender:run()
      assert.same({ a = "a1", b = "b1" }, sender.by_key(t.server:read(name)))
    end)
  end

  it("times out on a broker that hangs", function()
    t.sender:declare(t.address, 'timeout = "300ms"')
    t.sender:say "a1"
    process.signal(-t.server.group_pid, "STOP")
    t.app:on_close(function() process.signal(-t.server.group_pid, "CONT") end)
    assert.matches("timed out", t.sender:run(75).err)
    assert.same({ "pending 0" }, t.sender:rows())
  end)
end

return function(name, traits)
  local t = { name = name }
  busted.lazy_setup(function() t.server = broker.start(name) end)
  busted.lazy_teardown(function() t.server:stop() end)
  busted.before_each(function()
    t.topic = t.server:topic(nil, 100000)
    t.address = t.server.scheme .. ":" .. t.topic
    t.sender = sender.new(t.server:config())
    t.sender:declare(t.address)
    t.app = t.sender.app
    t.inbox = receiver.new(t)
  end)
  busted.after_each(function() t.app:close() end)
  publishing(t, traits)
  receiving(t, traits)
  source(t, traits)
  varied(t, traits)
  return t
end
