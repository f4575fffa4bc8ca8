--- Tags of event types. `take` fills d.tags (tag name -> members of the newest
-- payload). `check_all` then fills d.tag_rules, a sorted list of
-- { name, members, paths }; see model/event_types.h.
local name, native = ...
if type(native) ~= "table" then
  native = require "moontide.core"
end
assert(name)
local take = require "moontide.declare_take"

local fail, describe, sorted_keys = take.fail, take.describe, take.sorted_keys

local tags = {}

local NAME_MAX = 64

---@param d table
---@param tag any
---@param members any
local function add(d, tag, members)
  if type(tag) ~= "string" or #tag > NAME_MAX or not tag:match "^[%w_.-]+$" then
    fail(d, 'tags: %s is not a tag name of 1 to %d letters, digits, "_", "." and "-"; '
      .. 'name another member as in tags = { email = "e mail" }', describe(tag), NAME_MAX)
  elseif d.tags[tag] then
    fail(d, 'tags: "%s" is listed twice', tag)
  elseif type(members) == "table" and next(members) == nil then
    fail(d, "tags.%s names no member of the payload", tag)
  end
  members = take.list(d, "tags." .. tag, type(members) == "string" and { members } or members)
  table.sort(members)
  d.tags[tag] = members
end

---@param d table the event type
---@param spec table
function tags.take(d, spec)
  d.tags, d.upcast = {}, spec.upcast or {}
  if spec.tags == nil then
    return
  elseif type(spec.tags) ~= "table" then
    fail(d, 'tags is %s; it must be a table like { "course", student = "student_id" }', describe(spec.tags))
  elseif d.typed then
    fail(d, "a typed event cannot have tags, because it is not kept in the event store")
  end
  for key, value in pairs(spec.tags) do
    add(d, type(key) == "number" and value or key, value)
  end
end

--- A misspelt member would tag nothing, and every decision would pass.
---@param d table
---@param tag string
---@param member string
local function check_member(d, tag, member)
  local names = {}
  for i, field in ipairs(d.fields or {}) do
    names[i] = field.name
    if field.name == member then
      local item = field.type ~= "record" and field.inner and field.inner[1] or field
      if item.inner then
        fail(d, 'tag "%s": the field "%s" must be a single value or a list of single values', tag, member)
      end
      return
    end
  end
  if d.fields and not d.extra_fields then
    fail(d, 'tag "%s": fields has no "%s"%s', tag, member, take.hint(member, names))
  end
end

--- The members that a step reads to produce `members`, or nil if only running
-- the step can tell.
---@param step table|function
---@param members string[]
---@return string[]?
local function before_step(step, members)
  if type(step) ~= "table" then return nil end
  local renamed, earlier = step.rename or {}, {}
  for _, member in ipairs(members) do
    if not take.contains(step.remove or {}, member) then
      if step.default and step.default[member] ~= nil then return nil end
      if renamed[member] == nil then earlier[member] = true end
      for from, to in pairs(renamed) do
        if to == member then earlier[from] = true end
      end
    end
  end
  return sorted_keys(earlier)
end

--- Adds the tags of the types that `d` can split into, as tag -> set of texts.
---@param d table
---@param by_name table<string, table>
---@param found table<string, table<string, boolean>>
---@param seen table<table, boolean>
local function add_parts(d, by_name, found, seen)
  for _, into in ipairs(d.into) do
    local part = by_name[into]
    if part and not seen[part] then
      seen[part] = true
      for tag, members in pairs(part.tags) do
        found[tag] = found[tag] or {}
        found[tag][("%s %d %s"):format(part.name, part.revision, table.concat(members, ","))] = true
      end
      add_parts(part, by_name, found, seen)
    end
  end
end

---@param d table
---@param tag string
---@param parts table<string, boolean>? the parts that have the tag
---@return string
local function paths_of(d, tag, parts)
  local computed = table.concat(sorted_keys(parts or {}), ";")
  local members = d.tags[tag] or {}
  -- A renamed type is split at its newest revision too.
  if #d.into > 0 and not take.contains(d.into, d.name) then
    members, computed = nil, computed .. ";" .. table.concat(d.tags[tag] or {}, ",")
  end
  local paths = {}
  for revision = d.revision, d.oldest, -1 do
    paths[tostring(revision)] = members and native.array(members) or computed
    members = members and before_step(d.upcast[revision - 1], members)
  end
  return native.json_encode(paths)
end

---@param event_types table[]
function tags.check_all(event_types)
  local by_name = {}
  for _, d in ipairs(event_types) do by_name[d.name] = d end
  for _, d in ipairs(event_types) do
    local parts, names = {}, {}
    add_parts(d, by_name, parts, { [d] = true })
    for tag in pairs(parts) do names[tag] = true end
    for tag in pairs(d.tags) do names[tag] = true end
    d.tag_rules = {}
    for i, tag in ipairs(sorted_keys(names)) do
      for _, member in ipairs(d.tags[tag] or {}) do check_member(d, tag, member) end
      d.tag_rules[i] = { name = tag, members = d.tags[tag], paths = paths_of(d, tag, parts[tag]) }
    end
  end
end

return tags
