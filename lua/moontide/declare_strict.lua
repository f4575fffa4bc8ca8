--- How the setting `strict` affects declarations; see docs/reference/rules/events.md.
local _, native = ...
if type(native) ~= "table" then
  native = require "moontide.core"
end
local digest = require "moontide.declare_digest"
local parameter = require "moontide.declare_parameter"
local take = require "moontide.declare_take"

local strict = {}

local SPELLED = { timestamp = true, time = true, uuid = true, decimal = true }

--- The event type that was made last under each name, for the testing kit.
---@type table<string, table>
strict.event_types = {}

--- Calls `visit` for each field, nested ones included. An item of a list has the list's name.
---@param fields? table[]
---@param visit fun(field: table, name: string, path: string)
---@param name? string
---@param path? string
local function each_field(fields, visit, name, path)
  for _, field in ipairs(fields or {}) do
    local own = field.name ~= "" and field.name or name or ""
    local here = field.name == "" and path .. "[]" or path and path .. "." .. own or own
    visit(field, own, here)
    each_field(field.inner, visit, own, here)
  end
end
strict.each_field = each_field

---@param field table
---@return boolean
local function may_be_nil(field)
  return field.optional and field.name ~= ""
end

--- The conversions of these fields that can change a result, as text. Null and nil differ only for code that names
--- the field.
---@param fields? table[]
---@param words table<string, true> the names in that code
---@return string
function strict.conversions(fields, words)
  local texts = {}
  each_field(native.strict and fields or nil, function(field, name, path)
    if SPELLED[field.type] then texts[#texts + 1] = path .. ":" .. field.type .. (field.scale or "") end
    if may_be_nil(field) and words[name] then texts[#texts + 1] = path .. "?" end
  end)
  return table.concat(texts, " ")
end

--- The names that a consumer's keys can depend on. A name is false if null and nil give the same key.
---@param d table
---@param inspect moontide.Inspect
---@return table<string, boolean>
local function key_names(d, inspect)
  local names = {}
  local function add(key, field)
    if field then
      names[field] = names[field] or false
    elseif type(key) == "function" then
      for word in pairs(digest.words(inspect, key)) do names[word] = true end
    end
  end
  add(d.declared_key, d.key_field or d.first_field)
  for _, association in ipairs(d.associations or {}) do add(association.value, association.field) end
  return names
end

--- Sets the texts that a consumer's fingerprint gains. They are absent if it reads no affected field.
---@param d table
---@param event_types table[]
---@param inspect moontide.Inspect
local function take_consumer(d, event_types, inspect)
  local names, parts = key_names(d, inspect), {}
  for _, event_type in ipairs(event_types) do
    local reads = d.first_field or d.handlers[event_type.name] or d.handlers["*"] or next(d.handlers) == nil
    each_field(reads and event_type.fields or nil, function(field, name)
      d.strict_code = d.strict_code or SPELLED[field.type] or may_be_nil(field)
      if SPELLED[field.type] and names[name] ~= nil then
        parts[name .. " " .. field.type .. (field.scale or "")] = true
      end
      if may_be_nil(field) and names[name] then parts[name .. " nil"] = true end
    end)
  end
  d.strict_key = next(parts) and table.concat(take.sorted_keys(parts), ",") or nil
end

--- Moontide 0.3.0 passed "-" to a decision's `initial`, and no third argument to `apply`. A function keeps these
-- values if its code may depend on them.
---@param d table
---@param inspect moontide.Inspect
---@param warnings string[]
local function take_decision(d, inspect, warnings)
  local function use_of(fn, index, what, value)
    local use = parameter(inspect, fn, index)
    if use.tested then
      warnings[#warnings + 1] = ('%s:%d: decision "%s": %s treats its parameter "%s" as optional, so it receives %s, '
        .. "but the arguments under strict; name the parameter args, or wrap the function in one without it")
        :format(d.file, d.line, d.name, what, use.name, value)
    end
    return use
  end
  if d.initial then
    local use = use_of(d.initial, 1, "initial", '"-"')
    d.initial_takes_id = use.tested or use.name ~= nil and not use.table
  end
  d.omits_args = {}
  for _, event_type in ipairs(d.types) do
    d.omits_args[event_type] = use_of(d.handlers[event_type], 3, ('apply["%s"]'):format(event_type), "nil").tested
  end
end

--- Describes the traps that a declaration is exposed to without `strict`.
---@param d table
---@return string?
local function exposure(d)
  local nulls, spelled, unlimited, traps = {}, {}, {}, {}
  local function visit(field, _, path)
    -- The columns of a typed event already normalize its values.
    if may_be_nil(field) and not d.typed then nulls[#nulls + 1] = path end
    if SPELLED[field.type] and not d.typed then spelled[#spelled + 1] = path end
    if field.type == "text" and not field.max then unlimited[#unlimited + 1] = path end
  end
  local function add(trap, paths)
    if #paths > 0 then traps[#traps + 1] = trap .. table.concat(paths, ", ") end
  end
  if d.kind == "event_type" then each_field(d.fields, visit) end
  for _, command in ipairs(d.commands or {}) do
    each_field(d.command_args[command], visit, nil, not d.by_tags and command or nil)
  end
  add("null is truthy in ", nulls)
  add("equal values can differ in ", spelled)
  add("text has no limit in ", unlimited)
  if #(d.commands or {}) > 0 then traps[#traps + 1] = "a reused command id returns the first result" end
  if d.initial_takes_id then traps[#traps + 1] = 'initial receives "-" instead of the arguments' end
  return #traps > 0 and ('%s:%d: %s "%s": %s'):format(d.file, d.line, d.kind, d.name, table.concat(traps, "; ")) or nil
end

--- Adapts the declarations, and returns the exposed ones as messages for `check`.
---@param ordered table[]
---@param event_types table[]
---@param inspect moontide.Inspect
---@return string[] exposed
---@return string[] warnings
function strict.check_all(ordered, event_types, inspect)
  local exposed, warnings = {}, {}
  for _, d in ipairs(ordered) do
    if not native.strict then
      if d.by_tags then take_decision(d, inspect, warnings) end
      exposed[#exposed + 1] = exposure(d)
    elseif d.snapshot_version then
      d.snapshot_version = -d.snapshot_version -- each mode reads only its own snapshots
    elseif d.handlers then
      take_consumer(d, event_types, inspect)
    end
  end
  return exposed, warnings
end

return strict
