-- The part of spec.driver.net.contract that receives.
local assert = require "luassert"
local it = require("busted").it
local connection = require "spec.support.connection"
local process = require "spec.support.process"
local sender = require "spec.driver.net.sender"

return function(t, traits)
  local function declare(options)
    t.app:write("handlers/in.lua", ([[return require("moontide").inbox "in.box" {
      from = %q, aggregate = "received", %s }]]):format(t.address, options or ""))
  end

  local function received()
    local events = {}
    for _, event in ipairs(t.app:events()) do
      if event.aggregate_type == "received" then events[#events + 1] = event end
    end
    return events
  end

  local function await(count, host)
    process.wait_until(function() return #received() >= count end, 120,
      function() return count .. " events\n" .. host:err() end)
  end

  it("receives the SDK's CloudEvents and plain messages over TLS, and acknowledges them", function()
    local key = "a 50%25 €"
    local messages = t.sender:sdk({ type = "Paid", source = "/bank", partitionkey = key, data = { n = 1 } },
      "write", t.server.scheme)
    messages[3] = { key = key, headers = { note = "no id" }, body = "{" }
    messages[4] = { key = key, body = '{"n":2}',
      headers = { ["event-id"] = "plain", ["event-type"] = "Paid", ce_partitionkey = key } }
    t.server:send(t.topic, messages)
    t.app:configure(t.server:config(t.server.tls_url, ("tls_ca = %q"):format(t.server.tls_ca)))
    declare()
    t.sender:run()
    local found = {}
    for i, event in ipairs(received()) do
      found[i] = { event.metadata.message_id, event.type, event.aggregate_id, event.payload.n }
    end
    assert.same({ { "binary", "Paid", key, 1 }, { "structured", "Paid", key, 1 }, { "plain", "Paid", key, 2 } }, found)
    assert.equal(1, #t.app:json("inbox", "list").dead_letters)

    -- A new database would store anything that the broker delivered again.
    t.app:configure(t.server:config() .. 'database = "sqlite:new.db"')
    t.sender:run()
    assert.same({}, received())
  end)

  it("receives the messages of a killed reader before newer ones", function()
    t.app:shorten_leases()
    t.app:configure(t.server:config(nil, traits.quick_handover) .. 'limits = { time = "5m" }')
    t.sender:say "a1 a2"
    t.sender:run()
    declare 'map = function() print "holding" while true do end end'
    local host = t.app:start("run", "--workers", "0")
    process.wait_until(function() return host:err():find "holding" end, 120, function() return host:err() end)
    host:stop()
    t.server:send(t.topic,
      { { key = "a", body = '{"n":"a3"}', headers = { ce_id = "3", ce_type = "Heard", ce_partitionkey = "a" } } })
    declare()
    await(3, t.app:start "run")
    assert.same({ a = "a1 a2 a3" }, sender.by_key(received()))
  end)

  it("continues in both directions after the broker crashes" .. (traits.slow_start and " #slow" or ""), function()
    declare()
    t.sender:say "a1 b1"
    local host = t.app:start "run"
    await(2, host)
    t.server:kill()
    t.app:on_close(function() t.server:start() end)
    t.sender:say "a2 b2 a3"
    process.wait_until(function()
      return #assert(connection.sqlite(t.app:file "moontide.db",
        "SELECT 1 FROM MOONTIDE_OUTBOX_PUBLISHERS WHERE publisher_name = 'out' AND outage IS NOT NULL")) == 1
    end, 60, "the outage")
    t.server:start()
    await(5, host)
    host:signal "TERM"
    assert.equal(0, host:wait().code)
    assert.matches("publisher 'out' is unavailable", host:err(), 1, true)
    assert.same({ a = "a1 a2 a3", b = "b1 b2" }, sender.by_key(received()))
    assert.equal(5, #received())
  end)
end
