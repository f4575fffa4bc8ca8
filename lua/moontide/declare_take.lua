--- What all kinds of declarations are checked with. `d` is the declaration that
-- is made: kind, name, file and line name it in errors.
local name, native = ...
if type(native) ~= "table" then
  native = require "moontide.core"
end
assert(name)

local MICROSECONDS = 1000000
local DURATION_MAX = 365 * 86400 * MICROSECONDS

local field_types = require "moontide.types"

local take = { NAME_MAX = 255, TYPE_MAX = 255, IDENTIFIER_MAX = 63, NUMBER_MAX = 2147483647 }

--- Raises at the declaration, which is where the fault can be seen.
function take.fail(d, message, ...)
  error(("%s:%d: %s \"%s\": %s"):format(d.file, d.line, d.kind, d.name, message:format(...)), 0)
end
local fail = take.fail

function take.describe(value)
  if value == native.null then return "null" end
  return type(value) == "string" and ('"%s"'):format(value) or "a " .. type(value)
end
local describe = take.describe

--- The same with the digits of a number.
function take.show(value)
  return type(value) == "number" and tostring(value) or describe(value)
end

function take.is_text(value, max)
  local characters = type(value) == "string" and native.characters(value)
  return characters and characters >= 1 and characters <= max and not value:find("%z")
end
local is_text = take.is_text

function take.sorted_keys(t)
  local keys = {}
  for key in pairs(t) do
    keys[#keys + 1] = key
  end
  table.sort(keys, function(a, b)
    return tostring(a) < tostring(b)
  end)
  return keys
end
local sorted_keys = take.sorted_keys

function take.contains(list, word)
  for _, candidate in ipairs(list) do
    if candidate == word then
      return true
    end
  end
  return false
end
local contains = take.contains

--- "; did you mean ...?", or the words there are.
function take.hint(key, known)
  local near = type(key) == "string" and native.nearest(key, known)
  return near and ('; did you mean "%s"?'):format(near) or "; expected one of: " .. table.concat(known, ", ")
end

--- Refuses every key that is not known, so that nothing a script says is
-- silently ignored. `where` stands before the message ("retry: ").
function take.only(d, spec, known, where)
  for _, key in ipairs(sorted_keys(spec)) do
    if not contains(known, key) then
      fail(d, "%sunknown key %s%s", where or "", type(key) == "string" and key or ("[%s]"):format(tostring(key)),
        take.hint(key, known))
    end
  end
end

function take.a_function(d, spec, key)
  local value = spec[key]
  if value ~= nil and type(value) ~= "function" then
    fail(d, "%s is %s; it must be a function", key, describe(value))
  end
  return value
end

function take.range(d, key, value, least, most, whole)
  if type(value) ~= "number" or not (value >= least and value <= most) or whole and value % 1 ~= 0 then
    fail(d, "%s is %s; it must be a %snumber from %d to %d", key, take.show(value), whole and "whole " or "", least,
      most)
  end
  return value
end

--- A duration in microseconds.
function take.duration(d, key, value)
  local amount = value
  if type(value) == "string" then
    amount = native.duration(value)
  elseif type(value) == "number" then
    amount = math.floor(value * MICROSECONDS + 0.5)
  end
  if type(amount) ~= "number" or not (amount >= 0 and amount <= DURATION_MAX) then
    fail(d, '%s is %s; it must be a duration: seconds, or text like "250ms", up to 365 days', key,
      type(value) == "number" and tostring(value) or describe(value))
  end
  return amount
end

local RETRY = {
  attempts = function(d, key, value) return take.range(d, key, value, 1, 1000000, true) end,
  delay = take.duration,
  factor = function(d, key, value) return take.range(d, key, value, 1, 1000) end,
  max_delay = take.duration,
  jitter = function(d, key, value) return take.range(d, key, value, 0, 1) end,
}

--- What is left out is the configuration's.
function take.retry(d, retry)
  if retry == nil then
    return nil
  elseif type(retry) ~= "table" then
    fail(d, "retry is %s; it must be a table like { attempts = 5, delay = \"1s\" }", describe(retry))
  end
  local copy = {}
  take.only(d, retry, sorted_keys(RETRY), "retry: ")
  for key, value in pairs(retry) do
    copy[key] = RETRY[key](d, "retry." .. key, value)
  end
  return copy
end

--- A list of distinct texts without holes, copied.
function take.list(d, key, value)
  if value == nil then
    return nil
  elseif type(value) ~= "table" then
    fail(d, "%s is %s; it must be a list of strings", key, describe(value))
  elseif next(value) == nil then
    fail(d, "%s is empty; omit it to select all", key)
  end
  local copy, seen, count = {}, {}, 0
  for _ in pairs(value) do
    count = count + 1
  end
  for index, item in ipairs(value) do
    if not is_text(item, take.NAME_MAX) then
      fail(d, "%s[%d] is %s; it must be UTF-8 text of 1 to %d characters", key, index, describe(item), take.NAME_MAX)
    elseif seen[item] then
      fail(d, '%s has "%s" twice', key, item)
    end
    seen[item] = true
    copy[index] = item
  end
  if count ~= #copy then
    fail(d, "%s must be a plain list of strings", key)
  end
  return copy
end

--- A field as C reads it: what a list, a set or a record is made of is in
-- `inner`, sorted by name.
function take.field(field, t, extra_fields)
  extra_fields = extra_fields or t.extra_fields -- applies to nested records too
  local inner
  if t.of then
    inner = { take.field("", t.of, extra_fields) }
  elseif t.fields then
    inner = {}
    for _, key in ipairs(sorted_keys(t.fields)) do
      inner[#inner + 1] = take.field(key, t.fields[key], extra_fields)
    end
  end
  return {
    name = field, type = t.type, unique = t.unique, optional = t.optional, unindexed = t.index == false or nil,
    precision = t.precision, scale = t.scale, values = t.values, inner = inner,
    max = t.max, extra_fields = t.fields and extra_fields,
  }
end

function take.is_identifier(value)
  return type(value) == "string" and #value <= take.IDENTIFIER_MAX and value:find("^[A-Za-z_][A-Za-z0-9_]*$") ~= nil
end

--- A table of event types and functions, copied, and its sorted types. `word`
-- is what a function of it is called.
function take.by_type(d, key, on, word)
  if type(on) ~= "table" then
    fail(d, "%s is %s; it must be a table of event types and functions", key, describe(on))
  end
  local handlers, types = {}, sorted_keys(on)
  for _, event_type in ipairs(types) do
    if not is_text(event_type, take.TYPE_MAX) then
      fail(d, "%s[%s]: an event type must be UTF-8 text of 1 to %d "
        .. "characters", key, tostring(event_type), take.TYPE_MAX)
    end
    if type(on[event_type]) ~= "function" then
      fail(d, '%s["%s"] is %s; %s must be a function', key, event_type, describe(on[event_type]), word)
    end
    handlers[event_type] = on[event_type]
  end
  return handlers, types
end

--- The fields of a payload as lists sorted by name, nested ones included.
function take.fields(d, fields, path, extra_fields)
  local list = {}
  for _, field in ipairs(take.sorted_keys(fields)) do
    local t = fields[field]
    local here = path .. "." .. tostring(field)
    if type(field) ~= "string" then
      take.fail(d, "%s: a field's name must be a string", here)
    elseif not field_types.is(t) then
      take.fail(d, "%s is %s, not a type of moontide.types%s", here, take.describe(t),
        type(t) == "function" and "; call the type, as in t.text()" or "")
    elseif t.unique then
      take.fail(d, "%s: only a column can be unique", here)
    end
    list[#list + 1] = take.field(field, t, extra_fields)
  end
  return list
end

---@param d table
---@param spec table
---@return string[]? names
function take.renamed_from(d, spec)
  local former = spec.renamed_from
  if former == false then
    fail(d, "renamed_from is false, which only sagas, routes, inboxes and listeners without `delivery` allow; omit it")
  end
  return take.list(d, "renamed_from", type(former) == "string" and { former } or former)
end

--- Adds an internal command to `d.internal`. Without one, the list stays nil, because a digest can cover `d`.
---@param d table
---@param command string
---@param internal any
---@param key string
function take.internal(d, command, internal, key)
  if internal ~= nil and type(internal) ~= "boolean" then
    take.fail(d, "%s is %s; it must be true or false", key, take.describe(internal))
  elseif internal then
    d.internal = d.internal or {}
    table.insert(d.internal, command)
  end
end

return take
