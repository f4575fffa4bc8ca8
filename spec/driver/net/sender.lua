-- An application on SQLite that publishes each appended event to the publisher "out".
local application = require "spec.support.application"
local broker = require "spec.support.broker"
local folder = require "spec.support.folder"

local sender = {}
sender.__index = sender

sender.LISTENER = [[moontide.listener "stage" { start = "beginning", on = {
  Said = function(event, ctx) ctx:publish("out", "Heard", event.payload) end } }]]
sender.ROUTE = [[moontide.route "feed" { start = "beginning", to = "out" }]]

-- An event whose texts need every kind of escaping.
sender.ODD = {
  id = "0192f0c1-7b5a-7c3e-8a41-5d2f6e9b1c07", type = "Größe geändert", aggregate_id = '"50%25" €\r\nx-added: 1',
  occurred_at = "2024-05-06T07:08:09.123456Z", revision = 2, payload = '{"b": 1.10,  "a":"\\u00e9é"}',
  metadata = '{"traceparent":"00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01","user":"Zoë"}',
}

function sender.new(config)
  return setmetatable({ app = application.new { config = config } }, sender)
end

function sender:declare(to, options, consumer)
  self.app:write("handlers/out.lua", ([[local moontide = require "moontide"
    return { moontide.publisher "out" { to = %q, retry = { attempts = 2, delay = 0 }, %s }, %s }]])
    :format(to, options or "", consumer or sender.LISTENER))
end

--- say(names[, padding]): "a1" is an event of the aggregate "a", with padding.a1 extra bytes.
function sender:say(names, padding)
  local events = {}
  for name in names:gmatch "%S+" do
    events[#events + 1] = { aggregate_id = name:match "^%a+" or name, type = "Said",
      payload = ('{"n":"%s","pad":"%s"}'):format(name, ("x"):rep(padding and padding[name] or 0)) }
  end
  self.app:append(events)
end

function sender:run(code) return self.app:expect(code or 0, "run", "--until-idle") end

--- rows(): "STATUS ATTEMPTS" of each staged message.
function sender:rows()
  local rows = {}
  for i, row in ipairs(self.app:json("outbox").messages) do rows[i] = row.status .. " " .. row.attempts end
  return rows
end

function sender:sdk(input, ...)
  return broker.python(self.app, { folder.source "spec/driver/net/sdk.py", ... }, input)
end

--- assert_odd(message, scheme[, secret...]): the SDKs read the message as sender.ODD.
function sender:assert_odd(message, ...)
  local assert, odd, event = require "luassert", sender.ODD, self:sdk(message, "read", ...)
  assert.same({ odd.id, odd.type, odd.aggregate_id, "2024-05-06T07:08:09.123456+00:00", "2", { a = "éé", b = 1.1 } },
    { event.id, event.type, event.partitionkey, event.time, event.revision, event.data })
  assert.equal(odd.metadata:match "00%-[%x-]+", event.traceparent)
  assert.equal("Zoë", application.json.decode(event.metadata).user)
  assert.is_nil(message.headers["x-added"])
  -- The SDK would supply a missing version.
  assert.equal("1.0", message.headers["ce-specversion"] or message.headers.ce_specversion
    or application.json.decode(message.body).specversion)
end

--- by_key(messages): the names of first deliveries, joined per aggregate.
function sender.by_key(messages)
  local keys, seen = {}, {}
  for _, message in ipairs(messages) do
    local name = (message.payload or application.json.decode(message.body)).n
    local key = name:match "^%a+"
    if not seen[name] then keys[key] = (keys[key] and keys[key] .. " " or "") .. name end
    seen[name] = true
  end
  return keys
end

return sender
