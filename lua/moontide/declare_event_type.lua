--- Event types: what moontide.event_type makes of its table, checked.
--
--   moontide.event_type "account.Opened" { revision = 2, upcast = { [1] = function(payload) ... end } }
--
-- A declaration of kind event_type has the fields revision, oldest (the lowest
-- stored revision that can be read), steps (functions; the first one leads from
-- oldest to the next), into (sorted types of parts) and fields (of the payload,
-- or nil; see take.fields).
local corrections = require "moontide.declare_corrections"
local personal = require "moontide.declare_personal"
local strict = require "moontide.declare_strict"
local tags = require "moontide.declare_tags"
local take = require "moontide.declare_take"
local take_upcast = require "moontide.declare_upcast"
local types = require "moontide.types"

local fail, describe, show = take.fail, take.describe, take.show

local RESERVED = "read-model." -- of the messages that topics of read models have

local KEYS = { "revision", "upcast", "into", "fields", "extra_fields", "store", "recorded", "table", "tags", "archive",
  "personal", "corrections" }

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
  d.revision, d.oldest, d.steps = take_upcast(d, spec)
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
  corrections.take(d, spec.corrections)
  -- Correcting one event must not make the type's other events unreadable.
  d.any_revision = spec.corrections ~= nil and #take.sorted_keys(spec) == 1
  strict.event_types[d.name] = d
end
