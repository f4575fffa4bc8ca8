--- Checks the `associations` of a saga: the second ids by which events find it.
local take = require "moontide.declare_take"

local fail, describe = take.fail, take.describe

local NAME_MAX = 40
local OPTIONS = { "value", "events", "unknown", "stored_as" }
local EXAMPLE = 'shipment = { value = moontide.by "shipment_no", events = { "shipment.Delivered" } }'

---@class moontide.DeclaredAssociation
---@field name string
---@field stored_as string
---@field value function
---@field field string? The payload field, if `value` comes from moontide.by.
---@field events string[]
---@field ignores_unknown boolean

---@param name any
---@return boolean
local function is_name(name)
  return type(name) == "string" and #name <= NAME_MAX and name:find "^[A-Za-z0-9_.-]+$" ~= nil
end

--- Checks the event types. `taken` maps each type that was seen to its association.
---@param d table
---@param name string
---@param events any
---@param taken table<string, string>
---@return string[]
local function take_events(d, name, events, taken)
  local where = "associations." .. name .. ".events"
  if type(events) ~= "table" then
    fail(d, "%s is %s; list the event types that carry the value, as in %s", where, describe(events), EXAMPLE)
  end
  local list = next(events) and take.list(d, where, events) or {}
  for _, event_type in ipairs(list) do
    if event_type == "*" or d.starts[event_type] then
      fail(d, '%s has "%s"; an event that starts a saga needs the saga\'s id', where, event_type)
    elseif taken[event_type] then
      fail(d, '%s has "%s", which already finds its saga by %s', where, event_type, taken[event_type])
    elseif not take.contains(d.types, event_type) then
      if not d.handlers["*"] then
        fail(d, '%s has "%s", which `on` has no handler for', where, event_type)
      end
      d.handlers[event_type] = d.handlers["*"]
      d.types[#d.types + 1] = event_type
      table.sort(d.types)
    end
    taken[event_type] = name
  end
  return list
end

---@param d table
---@param name any
---@param spec any
---@param taken table<string, string>
---@return moontide.DeclaredAssociation
local function take_one(d, name, spec, taken)
  if not is_name(name) then
    fail(d, "associations[%s]: a name has 1 to %d letters, digits, _, . or -, as in %s", tostring(name), NAME_MAX,
      EXAMPLE)
  elseif type(spec) ~= "table" or type(spec.value) ~= "function" then
    fail(d, "associations.%s must be a table with a `value` function, as in %s", name, EXAMPLE)
  end
  for option in pairs(spec) do
    if not take.contains(OPTIONS, option) then
      fail(d, "associations.%s has the unknown option %s; the options are %s", name, tostring(option),
        table.concat(OPTIONS, ", "))
    end
  end
  if spec.unknown ~= nil and spec.unknown ~= "wait" and spec.unknown ~= "ignore" then
    fail(d, 'associations.%s.unknown is %s; it must be "wait" or "ignore"', name, describe(spec.unknown))
  elseif spec.stored_as ~= nil and not is_name(spec.stored_as) then
    fail(d, "associations.%s.stored_as is %s; it must be the association's first name", name, describe(spec.stored_as))
  end
  return {
    name = name,
    stored_as = spec.stored_as or name,
    value = spec.value,
    events = take_events(d, name, spec.events, taken),
    ignores_unknown = spec.unknown == "ignore",
  }
end

--- Sets d.associations to a list that is sorted by name. The saga's types must be complete.
---@param d table
---@param spec table
return function(d, spec)
  d.associations = {}
  if spec.associations == nil then return end
  if type(spec.associations) ~= "table" then
    fail(d, "associations is %s; it must be a table such as { %s }", describe(spec.associations), EXAMPLE)
  end
  local taken, stored = {}, {}
  for i, name in ipairs(take.sorted_keys(spec.associations)) do
    local association = take_one(d, name, spec.associations[name], taken)
    if stored[association.stored_as] then
      fail(d, 'associations %s and %s are both stored as "%s"', stored[association.stored_as], name,
        association.stored_as)
    end
    stored[association.stored_as] = name
    d.associations[i] = association
  end
  if #d.associations > 0 and spec.distribution == "partitions" then
    fail(d, 'a saga with associations has a single owner; remove distribution = "partitions"')
  elseif #d.associations > 0 and d.first_field then
    fail(d, "a saga with associations cannot use moontide.by_first; associate the stream's id instead")
  end
  d.single_owner = d.single_owner or #d.associations > 0
end
