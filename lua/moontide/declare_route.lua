--- Checks the keys that only moontide.route has; declare.lua checks those of all consumers.
local envelope = require "moontide.declare_envelope"
local take = require "moontide.declare_take"

local route = { KEYS = { "to", "start", "types", "map", "message_source", "headers", "renamed_from" } }

---@param key any
---@param ... any
---@return any
local function one_key(key, ...)
  for index = 1, select("#", ...) do
    if select(index, ...) ~= nil then
      error("the key function of a route must return one key", 0)
    end
  end
  return key
end

---@param d table the declaration to fill
---@param spec table
function route.build(d, spec)
  if spec.on ~= nil then
    take.fail(d, "a route has no handlers; select events with types and change them with map")
  elseif type(spec.to) ~= "string" then
    take.fail(d, "to is %s; it must be the name of a publisher", spec.to == nil and "missing" or take.describe(spec.to))
  end
  d.to, d.publishes = spec.to, { { to = spec.to, what = "to" } }
  envelope.build(d, spec.message_source, spec.headers)
  d.map = take.a_function(d, spec, "map")
  d.types, d.handlers = take.list(d, "types", spec.types) or {}, {}
  table.sort(d.types)
  for _, event_type in ipairs(d.types) do
    d.handlers[event_type] = d.map
  end
  local key = d.key
  if key then
    d.key = function(event) return one_key(key(event)) end
  end
end

return route
