--- Tags of event types. `take` fills d.tags (tag name -> members of the newest
-- payload). `check_all` then fills d.tag_rules, a sorted list of
-- { name, tag, form, members, paths }; see model/event_types.h. It also fills
-- d.tag_fields with the field of each declared member.
local name, native = ...
if type(native) ~= "table" then
  native = require "moontide.core"
end
assert(name)
local corrections = require "moontide.declare_corrections"
local digest = require "moontide.declare_digest"
local spelling = require "moontide.declare_spelling"
local take = require "moontide.declare_take"

local fail, describe, sorted_keys = take.fail, take.describe, take.sorted_keys

local tags = {}

local NAME_MAX, COUNT_MAX, RULE_NAME_MAX = 64, 64, 255
local BY_VALUE = { timestamp = true, time = true, uuid = true, decimal = true }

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
  members = take.list(d, "tags." .. tag, type(members) == "string" and { members } or members) or {}
  table.sort(members)
  d.tags[tag] = members
end

---@param d table the event type
---@param spec table
function tags.take(d, spec)
  d.tags, d.tag_fields, d.upcast = {}, {}, spec.upcast or {}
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

--- Gives a type the implicit tag that all of its events have.
---@param d table the event type
function tags.add_implicit(d)
  if #d.name >= RULE_NAME_MAX then fail(d, "is in query_types, so its name must be under %d bytes", RULE_NAME_MAX) end
  d.implicit = { ["$" .. d.name] = {} }
end

--- The members that a path can lead through: "a" and "a.b" for "a.b.c".
---@param path string
---@return string[]
local function outer_members(path)
  local list = {}
  for dot in path:gmatch "()%." do list[#list + 1] = path:sub(1, dot - 1) end
  return list
end

--- A member that an upcast step renames or removes would tag no old event.
---@param d table
---@param tag string
---@param member string
---@param inner string the rest of the tag's path
local function check_kept(d, tag, member, inner)
  for revision = d.revision - 1, d.oldest, -1 do
    local step = d.upcast[revision]
    if type(step) ~= "table" then return end
    local renamed, removed = step.rename or {}, take.contains(step.remove or {}, member)
    local filled = step.default and step.default[member] ~= nil
    for _, to in pairs(renamed) do filled = filled or to == member end
    if filled and not removed then return end
    if removed or renamed[member] then
      fail(d, 'tag "%s": upcast[%d] %s; declare "%s" in fields if new events have it again', tag, revision,
        removed and ('removes the member "%s", so remove it from tags'):format(member)
          or ('renames the member "%s", so write tags = { %s = "%s" }'):format(member, tag, renamed[member] .. inner),
        member)
    end
  end
end

--- Adds the field at each path below a record, and whether the path is nested.
---@param fields table[]
---@param prefix string
---@param found table<string, table> as path -> { field, nested }
local function add_fields(fields, prefix, found)
  for _, field in ipairs(fields) do
    found[prefix .. field.name] = { field = field, nested = prefix ~= "" }
    local record = field
    while record.inner and record.type ~= "record" do record = record.inner[1] end
    if record.inner then add_fields(record.inner, prefix .. field.name .. ".", found) end
  end
end

--- A misspelt member would tag nothing, and every decision would pass.
---@param d table
---@param tag string
---@param member string
---@param kinds table<string, boolean> receives a type that is compared by value
---@return boolean nested whether the member may be nested
local function check_member(d, tag, member, kinds)
  local declared, open, outer = {}, not d.fields or d.extra_fields, outer_members(member)
  add_fields(d.fields or {}, "", declared)
  if declared[member] then
    local field = declared[member].field
    local item = field.type ~= "record" and field.inner and field.inner[1] or field
    if item.inner then
      fail(d, 'tag "%s": the field "%s" must be a single value or a list of single values', tag, member)
    end
    if BY_VALUE[item.type] then kinds[item.type] = true end
    d.tag_fields[member] = item
    return declared[member].nested
  end
  for _, path in ipairs(outer) do
    local record = declared[path] and declared[path].field
    while record and record.inner and record.type ~= "record" do record = record.inner[1] end
    open = open or record and record.extra_fields
  end
  if not open then fail(d, 'tag "%s": fields has no "%s"%s', tag, member, take.hint(member, sorted_keys(declared))) end
  check_kept(d, tag, member, "")
  for _, path in ipairs(outer) do
    if not declared[path] then check_kept(d, tag, path, member:sub(#path + 1)) end
  end
  return #outer > 0
end

--- Whether a step changes a member that a path leads through.
---@param step table
---@param path string
---@return boolean
local function moves_outer(step, path)
  for _, outer in ipairs(outer_members(path)) do
    if take.contains(step.remove or {}, outer) or (step.default or {})[outer] ~= nil then return true end
    for from, to in pairs(step.rename or {}) do
      if from == outer or to == outer then return true end
    end
  end
  return false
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
    if moves_outer(step, member) then return nil end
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

--- Lookups for the rules of all event types.
---@class moontide.TagScope
---@field types table<string, table> event types by name
---@field handled table<string, boolean> the types that a declaration has a handler for
---@field kinds table<string, table<string, boolean>> by tag, the types that are compared by value
---@field nested table<table, table<string, boolean>> by event type, the tags that may have a nested member
---@field ever_nested table<string, boolean> those tags of all types
---@field spellings table<string, string> by tag
---@field digest_of fun(step: function, d: table): string

--- A text that changes when these upcast steps do.
---@param scope moontide.TagScope
---@param d table
---@param from integer
---@param to integer exclusive
---@return string
local function steps_text(scope, d, from, to)
  local texts = {}
  for revision = from, to - 1 do
    local step = d.upcast[revision]
    texts[#texts + 1] = type(step) == "table" and native.json_encode(step) or scope.digest_of(step, d)
  end
  return table.concat(texts, ",")
end

--- Adds the tags of the types that `d` can split into, as tag -> set of texts.
---@param scope moontide.TagScope
---@param d table
---@param found table<string, table<string, boolean>>
---@param seen table<table, boolean>
local function add_parts(scope, d, found, seen)
  for _, into in ipairs(d.into) do
    local part = scope.types[into]
    if part and not seen[part] then
      seen[part] = true
      for _, own in ipairs { part.tags, part.implicit } do
        for tag, members in pairs(own) do
          local steps = steps_text(scope, part, part.oldest, part.revision)
          found[tag] = found[tag] or {}
          found[tag][("%s %s %s"):format(part.name, table.concat(members, ","), steps)] = true
        end
      end
      add_parts(scope, part, found, seen)
    end
  end
end

---@param scope moontide.TagScope
---@param d table
---@param tag string
---@param parts table<string, boolean>? the parts that have the tag
---@param wrapped boolean? puts each list into an object; stored rules depend on this form
---@return string
local function paths_of(scope, d, tag, parts, wrapped)
  -- A renamed type is split at its newest revision too; see event_renamed.h.
  local renamed = #d.into > 0 and not take.contains(d.into, d.name) and not scope.handled[d.name]
  local members, known = d.tags[tag] or {}, d.revision -- `members` are those of revision `known`
  local paths, constant = {}, #d.into == 0 and d.implicit and d.implicit[tag]
  for revision = d.revision, d.oldest, -1 do
    local earlier = not renamed and revision == known - 1 and (constant or before_step(d.upcast[revision], members))
    if earlier then members, known = earlier, revision end
    local list = wrapped and { members = native.array(members) } or native.array(members)
    paths[tostring(revision)] = not renamed and revision == known and list
      or table.concat({ table.concat(members, ","), steps_text(scope, d, math.min(revision, known - 1), known),
        table.concat(sorted_keys(parts or {}), ";") }, " ") .. corrections.text(d.corrections)
    for _, member in ipairs(revision == known and members or {}) do
      corrections.forbid(d, member, ('the database has indexed as the tag "%s"'):format(tag))
    end
  end
  return native.json_encode(paths)
end

---@param scope moontide.TagScope
---@param d table
local function take_rules(scope, d)
  local parts, names = {}, {}
  add_parts(scope, d, parts, { [d] = true })
  for tag in pairs(parts) do names[tag] = true end
  for tag in pairs(d.tags) do names[tag] = true end
  for tag in pairs(d.implicit or {}) do names[tag] = true end
  d.tag_rules = {}
  for _, tag in ipairs(sorted_keys(names)) do
    local implicit, forms = tag:sub(1, 1) == "$", sorted_keys(scope.kinds[tag] or {})
    local spelled = scope.spellings[tag]
    local as_written = (spelled or ""):find " text " and (spelling.is_as_written(d, tag) or parts[tag] ~= nil)
    table.insert(d.tag_rules, { name = tag, tag = tag, form = implicit and "type" or "text",
      members = d.tags[tag], paths = paths_of(scope, d, tag, parts[tag], implicit),
      spelling = spelled, as_written = as_written })
    if scope.nested[d][tag] or parts[tag] and scope.ever_nested[tag] then table.insert(forms, 1, "nested") end
    for _, form in ipairs(forms) do
      table.insert(d.tag_rules, { name = tag .. ":" .. form, tag = tag, form = form, spelling = spelled,
        paths = paths_of(scope, d, tag, parts[tag], true) })
    end
  end
end

---@param scope moontide.TagScope
---@param d table
local function take_forms(scope, d)
  if #sorted_keys(d.tags) > COUNT_MAX then fail(d, "has more than %d tags", COUNT_MAX) end
  scope.nested[d] = {}
  for _, tag in ipairs(sorted_keys(d.tags)) do
    scope.kinds[tag] = scope.kinds[tag] or {}
    for _, member in ipairs(d.tags[tag]) do
      if check_member(d, tag, member, scope.kinds[tag]) then
        scope.nested[d][tag], scope.ever_nested[tag] = true, true
      end
    end
  end
end

---@param digests moontide.Digests
---@return fun(step: function, d: table): string
local function digester(digests)
  local known = {}
  return function(step, d)
    known[step] = known[step] or digests:of(step, { file = d.returned_by })
    return known[step]
  end
end

--- Adds the definitions that an earlier release stored for the same rules.
---@param scope moontide.TagScope
---@param d table
local function add_earlier_paths(scope, d)
  local rules = d.tag_rules
  take_rules(scope, d)
  for i, rule in ipairs(rules) do
    rule.earlier_paths = rule.earlier_paths or {}
    table.insert(rule.earlier_paths, d.tag_rules[i].paths)
  end
  d.tag_rules = rules
end

---@param declarations table[] of all kinds
---@param inspect moontide.Inspect
---@param library fun(value: any, file: string): string? see script/declare/library_digest.h
function tags.check_all(declarations, inspect, library)
  local digests = digest.new(inspect, library)
  local scope = { types = {}, handled = {}, kinds = {}, nested = {}, ever_nested = {}, digest_of = digester(digests) }
  for _, d in ipairs(declarations) do
    if d.kind == "event_type" then
      scope.types[d.name] = d
      take_forms(scope, d)
    end
    for _, handled in ipairs(d.types or {}) do scope.handled[handled] = true end
  end
  scope.spellings = native.strict and spelling.find(declarations, scope.types, scope.kinds, inspect) or {}
  for _, d in ipairs(declarations) do
    if d.kind == "event_type" then take_rules(scope, d) end
  end
  for _, earlier in ipairs(digests:earlier()) do
    scope.digest_of = digester(earlier)
    for _, d in ipairs(declarations) do
      if d.kind == "event_type" then add_earlier_paths(scope, d) end
    end
  end
end

return tags
