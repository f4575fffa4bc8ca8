-- The part of spec.driver.net.contract that sends random messages while the host comes and goes.
local assert = require "luassert"
local it = require("busted").it
local json = require("moontide").json
local process = require "spec.support.process"
local seeded = require "spec.support.seeded"

local ROUNDS, PER_ROUND = 5, 14
local KEYS = { "a", "A", "a b", "é€😀", "50%", '"q"', ("k"):rep(200) }
local VALUES = { "", "x", "a: b", "503", "Größe", "%41", ("v"):rep(5000) }
local NAMES = { "Status", "Description", "tracestate", "x-note", "X-Note", "content-encoding" }

-- Each kind completes a message. It returns the payload of the event, or nothing for a dead letter.
local KINDS = {
  function(message, n)
    message.body = json.encode { n = n, text = "\0\r\n€" }
    return json.decode(message.body)
  end,
  function(message, n)
    message.body, message.gzip = json.encode { n = n }, true
    return { n = n }
  end,
  function(message, n)
    message.body = json.encode { n = n, pad = ("x"):rep(70000) }
    return json.decode(message.body)
  end,
  function(message)
    message.body = ""
    return {}
  end,
  function(message, n)
    local headers = message.headers
    message.body = json.encode { specversion = "1.0", id = headers["event-id"], type = "T", data = n,
      partitionkey = headers.ce_partitionkey }
    message.headers = { n = headers.n, ["content-type"] = "application/cloudevents+json" }
    return n
  end,
  function(message) message.body = '{"cut":' end,
  function(message) message.body = '"\\ud83d"' end,
  function(message) message.hex = "00ff0d0a504f4e470d0a" end,
  function(message) message.hex = "1f8b0800" end,
  function(message) message.body, message.headers["event-id"] = "{}", "" end,
  function(message) message.body, message.headers["event-type"] = "{}", nil end,
}

local function draw_message(draw, n, traits)
  local key = KEYS[draw(#KEYS)]
  local message = { key = key,
    headers = { n = tostring(n), ["event-id"] = "m" .. n, ["event-type"] = "T", ce_partitionkey = key } }
  for _ = 2, draw(4) do message.headers[NAMES[draw(#NAMES)]] = VALUES[draw(#VALUES)] end
  if traits.repeats_headers and draw(3) == 1 then message.repeated = { ["event-id"] = "m1" } end
  return message, KINDS[draw(#KINDS)](message, n)
end

local function stop(host, signal)
  host:signal(signal)
  host:wait()
end

return function(t, traits)
  local function exercise()
    local draw, inbox = seeded.new(), t.inbox
    t.app:shorten_leases()
    local payloads, order, letters, valid, repeats = {}, {}, {}, {}, 0
    t.app:configure(t.server:config(nil, traits.quick_handover) .. "inbox = { batch = 4 }")
    inbox:declare 'aggregate = "received"'
    local host = inbox:start()
    for round = 1, ROUNDS do
      local messages = {}
      for i = 1, PER_ROUND do
        local n = round * PER_ROUND + i
        local message, payload = draw_message(draw, n, traits)
        if #valid > 0 and draw(6) == 1 then
          message, repeats = valid[draw(#valid)], repeats + 1
        elseif payload then
          valid[#valid + 1], payloads["m" .. n] = message, payload
          order[message.key] = (order[message.key] or "") .. " m" .. n
        else
          letters[#letters + 1] = n
        end
        messages[i] = message
      end
      -- The disturbance meets a frozen host's backlog, or messages that arrive during it.
      local disturbance = ({ "HUP", "TERM", "KILL" })[round % 3 + 1]
      process.wait_until(function() return inbox:state().lag == 0 end, 120, function() return host:err() end)
      if disturbance == "HUP" then
        inbox:declare(('aggregate = "received", map = function() return { revision = %d } end'):format(round))
        host:signal "HUP"
        t.server:send(t.topic, messages)
      else
        process.signal(host.pid, "STOP")
        t.server:send(t.topic, messages)
        process.signal(host.pid, "CONT")
        process.pause(draw(30))
        stop(host, disturbance)
        host = inbox:start()
      end
    end
    inbox:await("stored", #valid)
    inbox:await("dead_letters", #letters)
    process.wait_until(function() return inbox:state().duplicate >= repeats end, 120, "the duplicates")
    inbox:await("lag", 0)
    stop(host, "TERM")

    local stored, stored_order, refused = {}, {}, {}
    for _, event in ipairs(t.app:events()) do
      local id, key = event.metadata.message_id, event.aggregate_id
      stored[id], stored_order[key] = event.payload, (stored_order[key] or "") .. " " .. id
    end
    for i, letter in ipairs(t.app:json("inbox", "--limit", "1000").dead_letters) do
      for _, header in ipairs(t.app:json("inbox", "show", letter.id).headers) do
        if header.name == "n" then refused[i] = tonumber(header.value) end
      end
    end
    table.sort(refused)
    assert.is_true(#valid > 0 and #letters > 0 and repeats > 0)
    assert.same(payloads, stored)
    assert.same(order, stored_order)
    assert.same(letters, refused)
  end

  local name = "ends every message as one event, duplicate or dead letter across reloads and restarts (seed %d)%s"
  it(name:format(seeded.seed, t.name == "redis" and "" or " #slow"), exercise)
  if t.name ~= "rabbitmq" then return end
  for _, kind in ipairs { "quorum", "stream" } do
    it(name:format(seeded.seed, " in a " .. kind .. " queue #slow"), function()
      t.topic = t.server:topic(t.server:new_name() .. "-" .. kind)
      t.address = "amqp:" .. t.topic
      exercise()
    end)
  end
end
