--- The digest of a key function and of the upcast steps that can change its result.
--
-- A step is left out only if neither it nor a later step of its type can write something that the key reads. For
-- example, `moontide.by "customer"` ignores a default for `currency`, unless a later function step could copy it.
local name, native = ...
if type(native) ~= "table" then
  native = require "moontide.core"
end
assert(name)
local reach = require "moontide.declare_reach"

-- The members of an event that no step changes, unless its type has `into`.
local ENVELOPE = { id = true, type = true, metadata = true, position = true, topic = true, key = true,
  occurred_at = true, aggregate_type = true, aggregate_id = true, sequence = true }

---@param tokens string[]
---@param at integer
---@return string? name of the `.name` after tokens[at]
local function member_after(tokens, at)
  return tokens[at + 1] == "." and (tokens[at + 2] or ""):match "^[%a_][%w_]*$" or nil
end

--- Adds the payload members that a function reads of its event.
---@param members table<string, true>
---@param key function
---@param inspect moontide.Inspect
---@return boolean complete false if it uses the event in any other way, such as passing it to a helper
local function add_members(members, key, inspect)
  local _, tokens, _, _, parameters = inspect(key)
  if not tokens or not parameters[1] then return false end
  local in_header = false
  for at, token in ipairs(tokens) do
    in_header = token == "function" or in_header and token ~= ")"
    if token == parameters[1] and not in_header and not ENVELOPE[member_after(tokens, at)] then
      local member = member_after(tokens, at) == "payload" and member_after(tokens, at + 2)
      if not member then return false end
      members[member] = true
    end
  end
  return true
end

---@param d table
---@param inspect moontide.Inspect
---@return table<string, true>? members of the payload that the keys depend on; nil if they are unknown
local function members_of(d, inspect)
  local members = {}
  local own = { value = d.declared_key, field = d.key_field or d.first_field }
  for _, key in ipairs { own, unpack(d.associations or {}) } do
    if key.field then
      members[key.field] = true
    elseif not add_members(members, key.value, inspect) then
      return nil
    end
  end
  return members
end

---@param step table|function
---@param members table<string, true>
---@return boolean
local function may_write(step, members)
  if type(step) == "function" then return next(members) ~= nil end
  for from, to in pairs(step.rename or {}) do
    if members[from] or members[to] then return true end
  end
  for member in pairs(step.default or {}) do
    if members[member] then return true end
  end
  for _, member in ipairs(type(step.remove) == "table" and step.remove or { step.remove }) do
    if members[member] then return true end
  end
  return false
end

---@param event_type table
---@param members table<string, true>?
---@return table<integer, table|function> steps up to the last one that can change a key
local function relevant_steps(event_type, members)
  if not members or #event_type.into > 0 then return event_type.upcast end
  local last, steps = -1, {}
  for revision, step in pairs(event_type.upcast) do
    if revision > last and may_write(step, members) then last = revision end
  end
  for revision, step in pairs(event_type.upcast) do
    if revision <= last then steps[revision] = step end
  end
  return steps
end

---@param d table a consumer
---@param core string the digest of its key function alone
---@param event_types table[] sorted by name
---@param digests moontide.Digests
---@return string
return function(d, core, event_types, digests)
  if not d.declared_key or d.applies_all then return core end
  local function digest_of(step) return digests:of(step, { anonymous = true }) end
  local members, read = members_of(d, digests.inspect), {}
  for _, event_type in ipairs(d.types) do read[event_type] = true end
  reach.add_origins(read, event_types)
  for _, event_type in ipairs(event_types) do
    local upcast = event_type.upcast and (d.first_field or read["*"] or read[event_type.name])
      and relevant_steps(event_type, members)
    -- A step can move any corrected member into the key. An ignored event moves no other event.
    local patches = {}
    for _, correction in ipairs(event_type.corrections) do patches[#patches + 1] = correction.patch and correction end
    local steps = upcast
      and reach.upcasts({ upcast = upcast, corrections = patches }, digest_of, not next(upcast) and members or nil)
    if steps then core = native.sha256(("%s %q %s"):format(core, event_type.name, steps)):sub(1, 32) end
  end
  return core
end
