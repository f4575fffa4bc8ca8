--- The options, ids and causes of published messages, replies and emitted events (docs/reference/rules/messaging.md).
local moontide = require "moontide"
local kit = require "kit"

kit.script [[
local function act(event, ctx) ctx[event.payload.call](ctx, unpack(event.payload.args)) end
return {
  moontide.publisher "out" { to = "https://service.test" },
  moontide.listener "plain" { start = "beginning", on_error = "dead_letter", retry = { attempts = 1 },
    on = { plain = act } },
  moontide.saga "flow" { id = moontide.by "saga", starts = { "flow" },
    on = { flow = function(_, event, ctx) act(event, ctx) end } },
}]]

local TRACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b716920333%d-01"
local CHAIN = "id " .. kit.word("part", "text") -- no UUID
local OWN, NAME = kit.word("key", "own"), kit.word("json", "own")
local host, count, messages, events, failed, actions = kit.start(), 0, {}, {}, {}, {}

---@return string
local function uuid() return moontide.uuid(tostring(math.random(1e9))) end

---@return string
local function new_id() return kit.word("key", "m" .. count) end

---@param id string
---@return string
local function uuid_of(id) return id:match "^%x+%-%x+%-%x+%-%x+%-%x+$" and id:lower() or moontide.uuid(id) end

--- Lets a handler make the call, and returns what its effect inherits.
---@param call string
---@param ... any
---@return table
local function cause(call, ...)
  local consumer, stream = kit.pick { "plain", "flow" }, kit.pick { "s1", "s2" }
  local metadata, saga = kit.member(tostring(count)), kit.word("key", "of " .. stream)
  metadata.correlation_id, metadata.traceparent = kit.maybe(kit.pick { uuid(), CHAIN }), kit.maybe(TRACE:format(1))
  stream = kit.word("key", stream)
  local id = kit.append(stream, consumer, { call = call, args = { ... }, saga = saga }, { metadata = metadata }).id
  return { id = id, stream = stream, correlation_id = metadata.correlation_id or id, traceparent = metadata.traceparent,
    metadata = consumer == "flow" and { saga_type = "flow", saga_id = saga } or {} }
end

function actions.publish()
  for _ = 1, 5 do
    count = count + 1
    local options = { id = kit.maybe(new_id()), ordering_key = kit.maybe(OWN), headers = kit.maybe { a = "b" },
      tenant_id = kit.maybe(uuid()), execution_id = kit.maybe(uuid()), traceparent = kit.maybe(TRACE:format(2)) }
    local minutes = kit.pick { 0, 0, 30, 90 }
    options.after = minutes > 0 and kit.maybe(minutes * 60) or nil
    options.at = minutes > 0 and not options.after and kit.in_minutes(minutes) or nil
    local from = cause("publish", "out", "Sent", { n = count }, options)
    from.metadata.correlation_id = from.correlation_id == CHAIN and CHAIN or nil
    messages[count] = { due = kit.in_minutes(minutes), type = "Sent", id = options.id and uuid_of(options.id),
      key = options.ordering_key or from.stream, headers = options.headers or false, causation_id = from.id,
      tenant_id = options.tenant_id or false, execution_id = options.execution_id or false, occurred_at = host:now(),
      traceparent = options.traceparent or from.traceparent or false, metadata = next(from.metadata) and from.metadata,
      correlation_id = from.correlation_id ~= CHAIN and from.correlation_id or nil }
  end
end

function actions.emit()
  for _ = 1, 3 do
    count = count + 1
    local options = { id = kit.maybe(new_id()), key = kit.maybe(OWN), metadata = kit.maybe { [NAME] = count },
      revision = kit.maybe(3), occurred_at = kit.maybe(kit.in_minutes(-5)) }
    local from = cause("emit", "Told", { n = count }, options)
    local metadata = from.metadata
    metadata.causation_id, metadata.correlation_id = from.id, from.correlation_id
    metadata[NAME], metadata.traceparent = options.metadata and count, from.traceparent
    events[count] = { id = options.id and uuid_of(options.id), key = options.key or false, metadata = metadata,
      revision = options.revision or 0, occurred_at = options.occurred_at or host:now() }
  end
end

function actions.reply()
  count = count + 1
  local request = { message_id = uuid(), saga_id = kit.maybe(kit.word("key", "far")), saga_type = "other",
    reply_to = "out", kind = "request" }
  kit.append("s1", "plain", { call = "reply", args = { "Answer", { n = count } } }, { metadata = request })
  local metadata = { kind = "reply", command_id = request.message_id, saga_id = request.saga_id, saga_type = "other" }
  messages[count] = { due = host:now(), type = "Answer", key = request.saga_id or "s1", metadata = metadata }
end

--- An id is a repeat with the same content, and a failure with any other.
function actions.reuse_id()
  for _, call in ipairs { "publish", "emit" } do
    count = count + 1
    local key = call == "emit" and "key" or "ordering_key"
    for _, change in ipairs { "", unpack(kit.shuffled { "", "type", "payload", "key" }) } do
      local args = { "out", change == "type" and "Other" or "Same", { n = count, other = change == "payload" },
        { id = new_id(), [key] = change == "key" and "other" or "same" } }
      args[4].metadata = call == "emit" and { causation_id = "same", correlation_id = "same" } or nil
      local stored = kit.append("s1", "plain", { call = call, args = { unpack(args, call == "emit" and 2 or 1) } })
      failed[#failed + 1] = change ~= "" and { stored.position, call } or nil
      if kit.maybe(true, 0.3) then kit.run() end
    end
    local first = { type = "Same", key = "same", payload = { n = count, other = false } }
    if call == "emit" then events[count] = first else messages[count], first.due = first, host:now() end
  end
end

function actions.cancel()
  local row = host:call("outbox.list", { status = "scheduled" }).messages[1]
  if not row then return end
  host:call("outbox.delete", { id = row.id, status = "scheduled" })
  for n, message in pairs(messages) do
    if message.causation_id == row.causation_id then messages[n] = nil end
  end
end

function actions.advance() host:advance "1h" end

kit.perform(actions, 3, function()
  for _, sent in ipairs(host:relay { failures = true }) do
    local message = assert(messages[sent.payload.n], "a message was sent twice, or after its deletion")
    assert(message.due <= host:now(), "a message was sent early")
    messages[sent.payload.n], message.due = nil, nil
    kit.has("a message", message, sent)
  end
  for _, message in pairs(messages) do kit.same({ message, "is not due" }, true, message.due > host:now()) end
end)
local captured = kit.events { topic = "event-capture" }
kit.same("the emitted events", #kit.keys(events), #captured)
for _, event in ipairs(captured) do kit.has("an event", events[event.payload.n], event) end
kit.same("the failures", failed,
  kit.collect(host:dead_letters(), function(letter) return { letter.position, letter.reason:match "^%a+" } end))
