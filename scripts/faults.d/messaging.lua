-- Every event travels twice: through the outbox and through a route, each to a topic with an inbox.
local moontide = require "moontide"

local SCHEME, PREFIX = "${scheme}", "${prefix}"

local declarations = {
  moontide.listener "stage" { start = "beginning",
    on = { Numbered = function(event, ctx) ctx:publish("relayed", "Numbered", event.payload) end } },
  moontide.route "forward" { start = "beginning", to = "routed" },
  moontide.projection "effects" { source = "event-capture",
    key = function(event) return event.metadata.inbox .. "/" .. event.key end,
    initial = function() return { numbers = {} } end,
    on = { Numbered = function(state, event) table.insert(state.numbers, event.payload.n) end } },
}

for _, path in ipairs { "relayed", "routed" } do
  local topic, amqp = SCHEME .. ":" .. PREFIX .. path, SCHEME == "amqp"
  -- RabbitMQ deletes acknowledged messages, so its exchange copies them to an audit queue.
  table.insert(declarations, moontide.publisher(path) { to = amqp and topic .. ".audit" or topic,
    exchange = amqp and "amq.topic" or nil, timeout = "1s", retry = { attempts = 3, delay = "10ms" } })
  table.insert(declarations, moontide.inbox(path) { from = topic })
end

return declarations
