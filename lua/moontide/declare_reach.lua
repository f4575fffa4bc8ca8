--- Digests of all that determines a consumer's keys or an aggregate's state: functions, their helpers and settings,
-- and the upcast steps of their events. They are in no fingerprint.
local name, native = ...
if type(native) ~= "table" then
  native = require "moontide.core"
end
assert(name)
local digest = require "moontide.declare_digest"

local reach = {}

--- The steps of an event type as text, or nil if it has none.
---@param event_type table
---@param digest_of fun(step: function): string
---@return string?
function reach.upcasts(event_type, digest_of)
  local texts = {}
  for revision, step in pairs(event_type.upcast or {}) do
    texts[#texts + 1] = revision .. ":" .. (type(step) == "table" and native.json_encode(step) or digest_of(step))
  end
  table.sort(texts)
  return #texts > 0 and table.concat(texts, " ") or nil
end

--- Adds the stored types whose upcast steps can produce one of the types in `applied`.
---@param applied table<string, boolean>
---@param event_types table[]
local function add_origins(applied, event_types)
  for _, event_type in ipairs(event_types) do
    for _, part in ipairs(event_type.into) do
      if applied[part] and not applied[event_type.name] then
        applied[event_type.name] = true
        return add_origins(applied, event_types)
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
  for _, d in ipairs(aggregates) do
    if (d.snapshot_every or 0) > 0 then
      local function digest_of(code)
        return (digest(inspect, code, function(value) return library(value, d.returned_by) end))
      end
      local texts, applied = { d.initial and digest_of(d.initial) or "" }, {}
      for _, event_type in ipairs(d.types) do
        applied[event_type] = true
        texts[#texts + 1] = event_type .. "=" .. digest_of(d.handlers[event_type])
      end
      add_origins(applied, event_types)
      for _, event_type in ipairs(event_types) do
        local steps = applied[event_type.name] and reach.upcasts(event_type, digest_of)
        if steps then texts[#texts + 1] = event_type.name .. "^" .. steps end
      end
      d.state_reach = native.sha256(table.concat(texts, " "))
    end
  end
end

return reach
