--- Digests of all that determines a consumer's keys or state: functions, their helpers and settings, and the
-- upcast steps of their events. They are in no fingerprint.
local name, native = ...
if type(native) ~= "table" then
  native = require "moontide.core"
end
assert(name)
local corrections = require "moontide.declare_corrections"
local digest = require "moontide.declare_digest"

local reach = {}

-- A projection's digest only causes a warning, so large tables must not slow down each load.
local INPUT_MEMBERS = 2000

--- The steps and corrections of an event type as text, or nil if it has none.
---@param event_type table
---@param digest_of fun(step: function): string
---@param members? table<string, true> leaves out the corrections that change none of these
---@return string?
function reach.upcasts(event_type, digest_of, members)
  local corrected = corrections.text(event_type.corrections, members)
  local texts = { corrected ~= "" and corrected or nil }
  for revision, step in pairs(event_type.upcast or {}) do
    texts[#texts + 1] = revision .. ":" .. (type(step) == "table" and native.json_encode(step) or digest_of(step))
  end
  table.sort(texts)
  return #texts > 0 and table.concat(texts, " ") or nil
end

--- Adds the stored types whose upcast steps can produce one of the types in `applied`.
---@param applied table<string, boolean>
---@param event_types table[]
function reach.add_origins(applied, event_types)
  for _, event_type in ipairs(event_types) do
    for _, part in ipairs(event_type.into) do
      if applied[part] and not applied[event_type.name] then
        applied[event_type.name] = true
        return reach.add_origins(applied, event_types)
      end
    end
  end
end

--- Sets `state_reach` of each aggregate that has snapshots.
---@param aggregates table[]
---@param event_types table[] sorted by name
---@param inspect moontide.Inspect
---@param library fun(value: any, file: string): string? see script/declare/library_digest.h
function reach.digest_states(aggregates, event_types, inspect, library)
  local digests = digest.new(inspect, library)
  for _, d in ipairs(aggregates) do
    if (d.snapshot_every or 0) > 0 then
      local function digest_of(code) return digests:of(code, { file = d.returned_by }) end
      local texts, applied = { d.initial and digest_of(d.initial) or "" }, {}
      for _, event_type in ipairs(d.types) do
        applied[event_type] = true
        texts[#texts + 1] = event_type .. "=" .. digest_of(d.handlers[event_type])
      end
      reach.add_origins(applied, event_types)
      for _, event_type in ipairs(event_types) do
        local steps = applied[event_type.name] and reach.upcasts(event_type, digest_of)
        if steps then texts[#texts + 1] = event_type.name .. "^" .. steps end
      end
      d.state_reach = native.sha256(table.concat(texts, " "))
    end
  end
end

---@param d table
---@param sources table[]
---@return table<string, table> columns and map of each of its table sources
function reach.columns_of(d, sources)
  local columns = {}
  for _, source in ipairs(sources) do
    for _, topic in ipairs(d.sources) do
      if topic == "table:" .. source.name then columns[topic] = { source.columns, source.map } end
    end
  end
  return columns
end

--- The functions that compute a projection's results, and the columns of its table sources.
---@param d table
---@param sources table[]
---@param event_types table[]
---@return function[] functions, table<string, table> columns
local function inputs_of(d, sources, event_types)
  local functions, applied = { d.initial }, {}
  for _, event_type in ipairs(d.types) do
    applied[event_type], functions[#functions + 1] = true, d.handlers[event_type]
  end
  reach.add_origins(applied, event_types)
  for _, event_type in ipairs(event_types) do
    if applied["*"] or applied[event_type.name] then functions[#functions + 1] = event_type.upcast end
  end
  return functions, reach.columns_of(d, sources)
end

--- Sets `state_reach` of each consumer, so that a deployment notices changes that no fingerprint covers.
---@param consumers { [integer]: table, sources: table[] }
---@param event_types table[] sorted by name
---@param inspect moontide.Inspect
---@param library fun(value: any, file: string): string?
function reach.digest_inputs(consumers, event_types, inspect, library)
  local digests = digest.new(inspect, library)
  for _, d in ipairs(consumers) do
    if d.kind == "projection" or d.kind == "sql_projection" then
      d.state_reach = digests:of({ inputs_of(d, consumers.sources, event_types) },
        { file = d.returned_by, budget = INPUT_MEMBERS })
    else
      local columns = reach.columns_of(d, consumers.sources)
      d.state_reach = next(columns) and digests:of(columns, { file = d.returned_by, budget = INPUT_MEMBERS }) or nil
    end
  end
end

---@type table<table, table>
local specs = setmetatable({}, { __mode = "k" })

--- Keeps the options that a script has given for a declaration.
---@param d table
---@param spec table
function reach.remember(d, spec) specs[d] = spec end

--- Sets `logic` of each listener and saga, which only an edit of its own functions and their helpers changes.
---@param declarations table[]
---@param inspect moontide.Inspect
function reach.digest_readers(declarations, inspect)
  local digests = digest.new(inspect)
  for _, d in ipairs(declarations) do
    if d.kind == "listener" or d.kind == "saga" then
      d.logic = digests:of(specs[d] or d.handlers, { anonymous = true, budget = INPUT_MEMBERS })
    end
  end
end

return reach
