--- Decisions. The host runs one as an aggregate with the single command
-- "decide", so the declaration has the fields of declare_aggregate.lua, and
-- `query`, which gives a checked list of { tags, types }.
local take = require "moontide.declare_take"
local types = require "moontide.types"

local fail, describe, sorted_keys = take.fail, take.describe, take.sorted_keys

local decision = { COMMAND = "decide" }

local KEYS = { "query", "optional_tags", "query_types", "initial", "apply", "args", "run", "internal" }

---@param d table
---@param spec table
function decision.build(d, spec)
  take.only(d, spec, KEYS)
  for _, key in ipairs { "query", "apply", "run" } do
    if spec[key] == nil then fail(d, "%s is missing; a decision needs query, apply and run", key) end
  end
  d.source, d.by_tags = "event-store", true
  d.snapshot_every, d.snapshot_version = 0, 1
  d.initial = take.a_function(d, spec, "initial")
  d.own_query = take.a_function(d, spec, "query")
  d.optional_tags = take.list(d, "optional_tags", spec.optional_tags) or {}
  d.query_types = take.list(d, "query_types", spec.query_types) or {}
  d.handlers, d.types = take.by_type(d, "apply", spec.apply, "an apply")
  d.commands, d.command_args = { decision.COMMAND }, {}
  d.command_functions = { [decision.COMMAND] = take.a_function(d, spec, "run") }
  take.internal(d, decision.COMMAND, spec.internal, "internal")
  if #d.types == 0 then
    fail(d, "apply is empty, so the decision would see no event")
  elseif spec.args ~= nil then
    if type(spec.args) ~= "table" or types.is(spec.args) then
      fail(d, "args must be a table of names and types, like { email = t.text() }")
    end
    d.command_args[decision.COMMAND] = take.fields(d, spec.args, "args")
  end
end

---@param list any
---@return boolean
local function is_list(list)
  return type(list) == "table" and #list > 0 and #sorted_keys(list) == #list
end

---@param tags table<string, string[]>?
---@param wanted table<string, any>
---@return boolean
local function has_all(tags, wanted)
  for tag in pairs(wanted) do
    if not (tags and tags[tag]) then return false end
  end
  return true
end

--- Whether a type in `apply` declares all of the wanted tags.
---@param d table
---@param tags_of table<string, table>
---@param wanted table<string, any>
---@return boolean
local function is_applied(d, tags_of, wanted)
  for event_type in pairs(d.handlers["*"] and tags_of or d.handlers) do
    if has_all(tags_of[event_type], wanted) then return true end
  end
  return false
end

--- Checks an item with types only, and adds an item with the implicit tag of each.
---@param d table
---@param where string
---@param wanted any
---@param items table[]
local function add_types(d, where, wanted, items)
  if not is_list(wanted) then fail(d, "%s.types must list at least one event type", where) end
  for _, event_type in ipairs(take.list(d, where .. ".types", wanted) or {}) do
    if not take.contains(d.query_types, event_type) then
      fail(d, '%s has no tag; add tags, or select all events of the type with query_types = { "%s" }',
        where, event_type)
    end
    items[#items + 1] = { tags = { ["$" .. event_type] = "" } }
  end
end

--- An item that can match no event would let every command pass.
---@param d table
---@param tags_of table<string, table> the tags of each event type
---@param where string
---@param item table
local function check_item(d, tags_of, where, item)
  if type(item.tags) ~= "table" or next(item.tags) == nil or item.tags[1] ~= nil then
    fail(d, "%s has no tag, or a nil value; write tags = { name = value }", where)
  end
  for _, event_type in ipairs(take.list(d, where .. ".types", item.types) or {}) do
    if not has_all(tags_of[event_type], item.tags) then
      fail(d, '%s: event type "%s" does not declare the tags %s', where, event_type,
        table.concat(sorted_keys(item.tags), ", "))
    elseif not (d.handlers[event_type] or d.handlers["*"]) then
      fail(d, '%s: event type "%s" has no apply', where, event_type)
    end
  end
  if not is_applied(d, tags_of, item.tags) then
    fail(d, "%s: no event type in apply declares the tags %s", where, table.concat(sorted_keys(item.tags), ", "))
  end
end

--- Whether the events of a type can match the query, or could with an optional
--- tag that these arguments leave out.
---@param d table
---@param event_type string
---@param tags table<string, string[]> of that type
---@param items table[]
---@return boolean
local function is_selected(d, event_type, tags, items)
  for _, item in ipairs(items) do
    if has_all(tags, item.tags) and (not item.types or take.contains(item.types, event_type)) then return true end
  end
  for _, tag in ipairs(d.optional_tags) do
    local omitted = tags[tag] ~= nil
    for _, item in ipairs(items) do omitted = omitted and item.tags[tag] == nil end
    if omitted then return true end
  end
  return false
end

---@param d table
---@param event_type string a key of `apply`
---@return boolean
local function needs_tags(d, event_type)
  return event_type ~= "*" and not take.contains(d.query_types, event_type)
end

---@param d table
---@param tags_of table<string, table>
---@return fun(args: any): table[]
local function checked_query(d, tags_of)
  local query = d.own_query
  return function(args)
    local given, items = query(args), {}
    if type(given) == "table" and (given.tags or given.types) and given[1] == nil then given = { given } end
    if not is_list(given) then
      fail(d, "query must return a list of items, like { { tags = { course = args.course } } }")
    end
    for i, item in ipairs(given) do
      local where = "query item " .. i
      if type(item) ~= "table" then fail(d, "%s is %s, not a table with tags", where, describe(item)) end
      take.only(d, item, { "tags", "types" }, where .. ": ")
      if item.tags == nil and item.types ~= nil then
        add_types(d, where, item.types, items)
      else
        check_item(d, tags_of, where, item)
        items[#items + 1] = item
      end
    end
    for _, event_type in ipairs(d.types) do
      if needs_tags(d, event_type) and not is_selected(d, event_type, tags_of[event_type], items) then
        fail(d, 'apply["%s"] would never run, because no query item matches the type, which has the tags %s; '
          .. "correct its tags or the query, or list a tag that only some queries use in optional_tags",
          event_type, table.concat(sorted_keys(tags_of[event_type]), ", "))
      end
    end
    return items
  end
end

---@param declarations table[] of all kinds
---@param add_implicit fun(event_type: table)
function decision.check_all(declarations, add_implicit)
  local tags_of, stored = {}, {}
  for _, d in ipairs(declarations) do
    if d.kind == "event_type" and not d.typed then stored[d.name] = d end
    if d.kind == "event_type" and next(d.tags) then tags_of[d.name] = d.tags end
  end
  for _, d in ipairs(declarations) do
    if d.kind == "decision" then
      for _, event_type in ipairs(d.query_types) do
        if not stored[event_type] then
          fail(d, 'query_types: "%s" is not a declared type of the event store; add moontide.event_type "%s" {}',
            event_type, event_type)
        elseif not (d.handlers[event_type] or d.handlers["*"]) then
          fail(d, 'query_types: event type "%s" has no apply', event_type)
        end
        add_implicit(stored[event_type])
      end
      for _, event_type in ipairs(d.types) do
        if needs_tags(d, event_type) and not tags_of[event_type] then
          fail(d, 'apply["%s"] would never run, because the type has no tags; declare them, as in '
            .. 'moontide.event_type "%s" { tags = { "member" } }', event_type, event_type)
        end
      end
      for _, tag in ipairs(d.optional_tags) do
        if not is_applied(d, tags_of, { [tag] = true }) then
          fail(d, 'optional_tags: no event type in apply declares the tag "%s"', tag)
        end
      end
      d.query = checked_query(d, tags_of)
    end
  end
end

return decision
