--- Publishers: what moontide.publisher makes of its table, checked. A declaration
-- of kind publisher has the field `to`: "SCHEME:DESTINATION", or nil where the
-- script has given a function, which is in `send` then.
local name, native = ...
if type(native) ~= "table" then
  native = require "moontide.core"
end
assert(name)
local envelope = require "moontide.declare_envelope"
local take = require "moontide.declare_take"

local fail, describe = take.fail, take.describe

-- By scheme, an example of what it takes; stdout takes nothing.
local EXAMPLES = {
  kafka = "kafka:payments", amqp = "amqp:carrier", nats = "nats:orders.paid", redis = "redis:orders",
  http = "http:https://mail.example/hook", https = "https://mail.example/hook", stdout = "stdout:",
}
local TO_MAX = 1000

local function check_url(d, url)
  local host = url:match "^https?://([^/?#]+)"
  if not host or url:find "[%s%c]" then
    fail(d, 'to = "%s": %s is not a URL; for example, use "%s"', d.to, describe(url), EXAMPLES.http)
  end
end

local function check_to(d, to)
  if to:find "%c" then
    fail(d, "to has a control character, byte %d", to:match("%c"):byte())
  elseif not take.is_text(to, TO_MAX) then
    fail(d, "to must have 1 to %d characters", TO_MAX)
  end
  d.to = to
  local scheme, rest = to:match "^([^:]*):?(.*)$"
  if not EXAMPLES[scheme] then
    local near = native.nearest(scheme, take.sorted_keys(EXAMPLES))
    fail(d, 'to = "%s": %s is not a known scheme%s', to, describe(scheme),
      near and ('; did you mean "%s", as in "%s"?'):format(near, EXAMPLES[near])
      or "; expected one of: amqp, http, kafka, nats, redis, stdout, or give a function")
  elseif scheme == "http" or scheme == "https" then
    check_url(d, rest:sub(1, 2) == "//" and to or rest)
  elseif scheme == "stdout" and rest ~= "" then
    fail(d, 'to = "%s": stdout has no destination; use "%s"', to, EXAMPLES.stdout)
  elseif scheme ~= "stdout" and rest:match "^%s*$" then
    fail(d, 'to = "%s" names no destination; for example, use "%s"', to, EXAMPLES[scheme])
  end
end

-- The schemes for which each option has a meaning.
local OPTIONS = {
  broker = { "amqp", "http", "https", "kafka", "nats", "redis" }, secret = { "http", "https" }, exchange = { "amqp" },
}

---@param d table
---@param spec table
local function take_options(d, spec)
  for _, key in ipairs(take.sorted_keys(OPTIONS)) do
    local value = spec[key]
    if value ~= nil and not take.is_text(value, take.NAME_MAX) then
      fail(d, "%s must be a name of 1 to %d characters", key, take.NAME_MAX)
    elseif value ~= nil and not take.contains(OPTIONS[key], d.to and d.to:match "^[^:]*") then
      fail(d, "%s applies only to these destinations: %s", key, table.concat(OPTIONS[key], ", "))
    end
    d[key] = value
  end
  if spec.relay ~= nil and type(spec.relay) ~= "boolean" then
    fail(d, "relay is %s; it must be true or false", describe(spec.relay))
  elseif spec.on_park ~= nil and spec.on_park ~= "hold" and spec.on_park ~= "continue" then
    fail(d, 'on_park is %s; it must be "hold" or "continue"', describe(spec.on_park))
  elseif spec.timeout ~= nil and d.send then
    fail(d, "timeout does not apply to a function; set limits.time")
  end
  d.relay, d.continues = spec.relay ~= false, spec.on_park == "continue"
  d.retry = take.retry(d, spec.retry)
  d.timeout = take.duration(d, "timeout", spec.timeout == nil and "10s" or spec.timeout)
  if d.timeout < 1e4 or d.timeout > 6e8 then
    fail(d, 'timeout must be from "10ms" to "10m"')
  end
end

--- build(d, spec): checks and fills the declaration.
return function(d, spec)
  take.only(d, spec, { "to", "broker", "secret", "exchange", "relay", "retry", "on_park", "timeout", "source",
    "headers", "ordering_key" })
  if type(spec.to) == "function" then
    d.send = spec.to
  elseif type(spec.to) == "string" then
    check_to(d, spec.to)
  else
    fail(d, 'to is %s; it must be a destination, as in to = "kafka:payments", or a function',
      spec.to == nil and "missing" or describe(spec.to))
  end
  take_options(d, spec)
  envelope.build(d, spec.source, spec.headers)
  if spec.ordering_key ~= nil and spec.ordering_key ~= "aggregate" and spec.ordering_key ~= "key" then
    fail(d, 'ordering_key is %s; it must be "aggregate" or "key"', describe(spec.ordering_key))
  end
  d.orders_by_key = spec.ordering_key == "key"
end
