--- Event types: what moontide.event_type makes of its table, checked.
--
--   moontide.event_type "account.Opened" { revision = 2, upcast = { [1] = function(payload) ... end } }
--
-- A declaration of kind event_type has the fields revision, oldest (the lowest
-- stored revision that can be read), steps (functions; the first one leads from
-- oldest to the next), into (sorted types of parts) and fields (of the payload,
-- or nil; see take.fields).
local name, native = ...
if type(native) ~= "table" then
  native = require "moontide.core"
end
assert(name)
local personal = require "moontide.declare_personal"
local strict = require "moontide.declare_strict"
local tags = require "moontide.declare_tags"
local take = require "moontide.declare_take"
local types = require "moontide.types"

local fail, describe, show = take.fail, take.describe, take.show

local RESERVED = "read-model." -- of the messages that topics of read models have

local KEYS = { "revision", "upcast", "into", "fields", "extra_fields", "store", "recorded", "table", "tags", "archive",
  "personal" }
local STEP_KEYS = { "rename", "default", "remove" }

local function check_step(d, key, step)
  take.only(d, step, STEP_KEYS, key .. ": ")
  if next(step) == nil then
    fail(d, "%s is empty; it takes rename, default and remove, or is a function", key)
  end
  for _, word in ipairs { "rename", "default" } do
    if step[word] ~= nil and type(step[word]) ~= "table" then
      fail(d, "%s.%s is %s; it must be a table by field", key, word, describe(step[word]))
    end
  end
  for from, to in pairs(step.rename or {}) do
    if type(from) ~= "string" or type(to) ~= "string" then
      fail(d, '%s.rename takes names, as in { old_name = "new_name" }', key)
    end
  end
  local given = {}
  for _, from in ipairs(take.sorted_keys(step.rename or {})) do
    local to = step.rename[from]
    if given[to] then
      fail(d, '%s.rename renames both "%s" and "%s" to "%s", and one of them would be lost', key, given[to], from, to)
    end
    given[to] = from
  end
  for field, value in pairs(step.default or {}) do
    if type(field) ~= "string" then
      fail(d, "%s.default takes values keyed by field name", key)
    end
    local good, problem = pcall(native.json_encode, value)
    if not good then
      fail(d, "%s.default.%s is not JSON: %s", key, field, problem)
    end
  end
  return take.list(d, key .. ".remove", step.remove) or {}
end

--- The function of a declarative step: renames, then defaults, then removes.
local function step_function(d, key, step)
  local removed = check_step(d, key, step)
  local renamed, values, tables = {}, {}, {}
  for _, from in ipairs(take.sorted_keys(step.rename or {})) do
    renamed[#renamed + 1] = { from, step.rename[from] }
  end
  for _, field in ipairs(take.sorted_keys(step.default or {})) do
    local value = step.default[field]
    if type(value) == "table" then -- each payload has its own
      tables[#tables + 1] = { field, native.json_encode(value) }
    else
      values[#values + 1] = { field, value }
    end
  end
  local taken = {}
  return function(payload)
    if type(payload) ~= "table" then
      error(("%s:%d: event type \"%s\": %s needs a payload with fields"):format(d.file, d.line, d.name, key), 0)
    end
    for i = 1, #renamed do -- all at once: two names can be swapped
      local from = renamed[i][1]
      taken[i], payload[from] = payload[from], nil
    end
    for i = 1, #renamed do
      if taken[i] ~= nil then payload[renamed[i][2]] = taken[i] end
      taken[i] = nil
    end
    for i = 1, #values do
      local default = values[i]
      if payload[default[1]] == nil then payload[default[1]] = default[2] end
    end
    for i = 1, #tables do
      local default = tables[i]
      if payload[default[1]] == nil then payload[default[1]] = native.json_decode(default[2]) end
    end
    for i = 1, #removed do
      payload[removed[i]] = nil
    end
  end
end

--- Each revision below the newest, from the oldest on, has its step.
local function take_steps(d, upcast)
  if upcast == nil then
    upcast = {}
  elseif type(upcast) ~= "table" then
    fail(d, "upcast is %s; it must be a table of steps by the revision they start from", describe(upcast))
  end
  local oldest = d.revision
  for from in pairs(upcast) do
    if type(from) ~= "number" or from % 1 ~= 0 or from < 0 then
      fail(d, "upcast[%s]: a step's key must be the revision it starts from, a whole number", tostring(from))
    elseif from >= d.revision then
      fail(d, "upcast[%d] starts from a revision that is not below revision = %d", from, d.revision)
    end
    oldest = math.min(oldest, from)
  end
  local steps = {}
  for from = oldest, d.revision - 1 do
    local step, key = upcast[from], ("upcast[%d]"):format(from)
    if step == nil then
      fail(d, "upcast has a gap: no step leads from revision %d to %d", from, from + 1)
    elseif type(step) == "table" then
      step = step_function(d, key, step)
    elseif type(step) ~= "function" then
      fail(d, "%s is %s; it must be a function or a table with rename, default and remove", key, describe(step))
    end
    steps[#steps + 1] = step
  end
  if #steps == 0 and d.revision > 1 then
    fail(d, "upcast has a gap: no step leads from revision %d to %d", d.revision - 1, d.revision)
  end
  d.oldest, d.steps = oldest, steps
end

---@param d table
---@param spec table
local function take_store(d, spec)
  d.typed, d.recorded = spec.store == "typed", spec.recorded
  d.archive = spec.archive
  if spec.archive ~= nil and type(spec.archive) ~= "boolean" then
    fail(d, "archive is %s; it must be true or false", describe(spec.archive))
  end
  if spec.store ~= nil and spec.store ~= "log" and not d.typed then
    fail(d, 'store is %s; it must be "log" or "typed"', describe(spec.store))
  elseif not d.typed then
    if spec.recorded ~= nil or spec.table ~= nil then fail(d, 'recorded and table require store = "typed"') end
  elseif spec.fields == nil then
    fail(d, 'store = "typed" requires fields; use fields = {} for an event without data')
  elseif spec.revision ~= nil or spec.upcast ~= nil or spec.into ~= nil then
    fail(d, "a typed event has no revision, upcast or into; change its fields and run `moontide jobs migration`")
  elseif spec.recorded ~= nil and type(spec.recorded) ~= "boolean" then
    fail(d, "recorded is %s; it must be true or false", describe(spec.recorded))
  elseif spec.table ~= nil and not take.is_identifier(spec.table) then
    fail(d, "table is %s; it must be a name of letters, digits and _", describe(spec.table))
  end
  d.table = spec.table and spec.table:lower()
end

---@param fields table[]
---@return boolean
local function has_extra_fields(fields)
  for _, field in ipairs(fields) do
    if field.extra_fields or has_extra_fields(field.inner or {}) then return true end
  end
  return false
end

---@param d table
---@param value any
local function take_extra_fields(d, value)
  if value ~= nil and type(value) ~= "boolean" then
    fail(d, "extra_fields is %s; it must be true or false", describe(value))
  elseif value and not d.fields then
    fail(d, "extra_fields requires fields; without them, every payload is accepted")
  elseif d.typed and (value or has_extra_fields(d.fields)) then
    fail(d, "a typed event cannot have extra_fields, because its table stores only the declared fields")
  end
  d.extra_fields = value
end

--- build(d, spec): checks and fills the declaration.
return function(d, spec)
  if d.name:sub(1, #RESERVED) == RESERVED then
    fail(d, 'names that begin with "%s" are reserved for read model messages', RESERVED)
  end
  take.only(d, spec, KEYS)
  take_store(d, spec)
  d.revision = spec.revision == nil and 0 or take.range(d, "revision", spec.revision, 0, take.NUMBER_MAX, true)
  take_steps(d, spec.upcast)
  d.into = take.list(d, "into", spec.into) or {}
  table.sort(d.into)
  if #d.into > 0 and #d.steps == 0 then
    fail(d, "into lists the types that an upcast step splits an event into, but there is no step")
  end
  if spec.fields ~= nil then
    if type(spec.fields) ~= "table" or types.is(spec.fields) then
      fail(d, "fields is %s; it must be a table of names and types", show(spec.fields))
    end
    d.fields = take.fields(d, spec.fields, "fields", spec.extra_fields)
  end
  take_extra_fields(d, spec.extra_fields)
  tags.take(d, spec)
  personal.take(d, spec.personal)
  strict.event_types[d.name] = d
end
