--- Checks the `personal` option of an event type, which names the members that `moontide forget` replaces.
local name, native = ...
if type(native) ~= "table" then
  native = require "moontide.core"
end
assert(name)
local take = require "moontide.declare_take"

local fail, describe = take.fail, take.describe

local KEYS = { "subject", "stream", "erase", "metadata", "revisions" }
local FORGOTTEN, FORGOTTEN_STREAMS = "subject.Forgotten", "moontide.subject"

---@class moontide.PersonalMember
---@field path string
---@field replacement string JSON

local personal = {}

---@param outer string
---@param inner string
---@return boolean
local function covers(outer, inner)
  return outer == inner or inner:sub(1, #outer + 1) == outer .. "."
end

---@param d table
---@param key string
---@param members any
---@return moontide.PersonalMember[]
local function take_members(d, key, members)
  if type(members) ~= "table" then
    fail(d, '%s is %s; it must be a table of replacements, as in { name = "(erased)" }', key, describe(members))
  end
  local list = {}
  for _, path in ipairs(take.sorted_keys(members)) do
    if type(path) ~= "string" or path == "" then
      fail(d, '%s needs a replacement for each member, as in { name = "(erased)", phone = moontide.null }', key)
    end
    local good, json = pcall(native.json_encode, members[path])
    if not good then fail(d, "%s.%s is not JSON: %s", key, path, json) end
    for _, other in ipairs(list) do
      if covers(other.path, path) then fail(d, '%s: "%s" is already a part of "%s"', key, path, other.path) end
    end
    list[#list + 1] = { path = path, replacement = json }
  end
  return list
end

---@param d table
---@param revisions any
---@return table[]
local function take_revisions(d, revisions)
  if type(revisions) ~= "table" then
    fail(d, "personal.revisions is %s; it must be a table of replacements by revision", describe(revisions))
  end
  local list = {}
  for revision = d.oldest, d.revision - 1 do
    if revisions[revision] ~= nil then
      local erase = take_members(d, ("personal.revisions[%d]"):format(revision), revisions[revision])
      list[#list + 1] = { revision = revision, erase = erase }
    end
  end
  if #list < #take.sorted_keys(revisions) then
    fail(d, "personal.revisions: each key must be a revision that has an upcast step")
  end
  return list
end

--- Returns the member that holds the subject, and makes it a tag.
---@param d table
---@param subject any
---@return string? member nil if the stream's id is the subject
local function take_subject(d, subject)
  if type(subject) ~= "string" or not subject:match "^[%a_][%w_]*$" then
    fail(d, "personal.subject is %s; it must name the tag or member that identifies the person", take.show(subject))
  elseif d.personal.stream then
    if d.typed then fail(d, "personal.stream: a typed event has no stream; name the field that holds the subject") end
    return nil
  elseif d.typed then
    for _, field in ipairs(d.fields) do
      if field.name == subject and field.inner then fail(d, "personal.subject of a typed event must be a scalar") end
    end
    return subject
  end
  d.tags[subject] = d.tags[subject] or { subject }
  if #d.tags[subject] > 1 then
    fail(d, 'personal.subject: the tag "%s" has several members, but the erased data must belong to one', subject)
  end
  return d.tags[subject][1]
end

--- Sets d.personal. The tags of `d` must have been taken.
---@param d table
---@param spec any
function personal.take(d, spec)
  if spec == nil then return end
  if type(spec) ~= "table" then
    fail(d, "personal is %s; it must be a table with subject and erase", describe(spec))
  end
  take.only(d, spec, KEYS, "personal: ")
  if spec.stream ~= nil and type(spec.stream) ~= "boolean" then
    fail(d, "personal.stream is %s; it must be true or false", describe(spec.stream))
  end
  d.personal = {
    stream = spec.stream or nil,
    erase = take_members(d, "personal.erase", spec.erase or {}),
    metadata = take_members(d, "personal.metadata", spec.metadata or {}),
    revisions = take_revisions(d, spec.revisions or {}),
  }
  local erases = #d.personal.erase + #d.personal.metadata > 0
  -- A type that is only split into others has its subject in the parts.
  if spec.subject == nil and not erases and #d.into > 0 then return end
  d.personal.subject, d.personal.member = spec.subject, take_subject(d, spec.subject)
  if not erases and #d.personal.revisions == 0 then
    fail(d, 'personal erases nothing; add members, as in erase = { name = "(erased)" }')
  end
  for _, member in ipairs(d.personal.erase) do
    if d.personal.member and covers(member.path, d.personal.member) then
      fail(d, 'personal.erase: "%s" identifies the subject and cannot be erased; use an id without personal data',
        member.path)
    end
  end
end

--- Whether the consumer may read a stream that has this type. Only declared aggregates can rule that out.
---@param consumer table
---@param name_of_type string
---@param aggregates table[]
---@return boolean
local function may_meet(consumer, name_of_type, aggregates)
  local excluded = 0
  for _, aggregate in ipairs(aggregates) do
    if aggregate.kind == "aggregate" and take.contains(consumer.aggregates or {}, aggregate.name)
      and not aggregate.handlers[name_of_type] then
      excluded = excluded + 1
    end
  end
  return not consumer.aggregates or excluded < #consumer.aggregates
end

---@param consumer table
---@param event_type table
---@param aggregates table[]
local function check_key(consumer, event_type, aggregates)
  local field = may_meet(consumer, event_type.name, aggregates) and consumer.first_field
  if consumer.handlers[event_type.name] or consumer.handlers["*"] then field = field or consumer.key_field end
  for _, member in ipairs(event_type.personal.erase) do
    if member.path == field then
      fail(consumer, 'its key is the member "%s", which event type "%s" (%s:%d) erases; keys cannot be erased, so '
        .. "use an id without personal data", field, event_type.name, event_type.file, event_type.line)
    end
  end
end

--- Refuses keys that are erased members, and lets subject.Forgotten pass the `aggregates` filter of its handlers.
---@param consumers table[]
---@param event_types table[]
---@param aggregates table[]
function personal.check_all(consumers, event_types, aggregates)
  local is_used = false
  for _, event_type in ipairs(event_types) do is_used = is_used or event_type.personal ~= nil end
  if not is_used then return end
  for _, d in ipairs(consumers) do
    d.beside_personal = true
    local reads_events = take.contains(d.sources, "event-store") or take.contains(d.sources, "event-capture")
    for _, event_type in ipairs(event_types) do
      if reads_events and event_type.personal and not event_type.typed then check_key(d, event_type, aggregates) end
    end
    if reads_events and d.aggregates and take.contains(d.types, FORGOTTEN)
      and not take.contains(d.aggregates, FORGOTTEN_STREAMS) then
      d.aggregates[#d.aggregates + 1] = FORGOTTEN_STREAMS
    end
  end
end

return personal
