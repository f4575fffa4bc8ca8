--- Digests what a projection computes: the functions, values and upcast steps that it can reach. There is one digest
--- for each event type and table source, so that a deployment can tell an added handler from an edited one.
local name, native = ...
if type(native) ~= "table" then
  native = require "moontide.core"
end
assert(name)
local digest = require "moontide.declare_digest"
local reach = require "moontide.declare_reach"
local strict = require "moontide.declare_strict"

local code = {}

local DIGEST_LEN = 32 -- FINGERPRINT_ENTRY_DIGEST in script/declare/fingerprint_compute.h

--- Hosts may have different versions of a library, so only the identity of its values counts.
---@param library fun(value: any, file: string): string?
---@return fun(value: any, file: string): string?
local function without_versions(library)
  return function(value, file)
    local text = type(value) ~= "string" and library(value, file)
    return text and text:match " (.*)" or nil
  end
end

---@param d table
---@param sources table[]
---@param event_types table[]
---@param digests moontide.Digests
---@return string[] entries a digest, followed by its event type, its topic or nothing
local function entries_of(d, sources, event_types, digests)
  local texts, applied, words = {}, {}, {}
  local function digest_of(value) return digests:of(value, { file = d.returned_by, anonymous = true }) end
  local function digest_handler(handler, event_type)
    words[event_type] = {}
    return digests:of(handler, { file = d.returned_by, anonymous = true, words = words[event_type] })
  end

  texts[""] = digest_of { initial = d.initial, key = not d.key_field and not d.first_field and d.key or nil }
  for _, event_type in ipairs(d.types) do
    applied[event_type], texts[event_type] = true, digest_handler(d.handlers[event_type], event_type)
  end
  reach.add_origins(applied, event_types)
  for _, event_type in ipairs(event_types) do
    local own = event_type.name
    if not event_type.typed and (applied[own] or applied["*"] or d.first_field) then
      local text = (reach.upcasts(event_type, digest_of) or "")
        .. strict.conversions(event_type.fields, words[own] or words["*"] or {})
      if text ~= "" then texts[own] = (texts[own] or "") .. " " .. text end
    end
  end
  for topic, columns in pairs(reach.columns_of(d, sources)) do texts[topic] = digest_of(columns) end

  local entries = {}
  for subject, text in pairs(texts) do entries[#entries + 1] = native.sha256(text):sub(1, DIGEST_LEN) .. subject end
  table.sort(entries)
  return entries
end

--- Sets `code` of each projection.
---@param consumers { [integer]: table, sources: table[] }
---@param event_types table[]
---@param inspect moontide.Inspect
---@param library fun(value: any, file: string): string? see script/declare/library_digest.h
function code.digest(consumers, event_types, inspect, library)
  local digests = digest.new(inspect, without_versions(library))
  for _, d in ipairs(consumers) do
    if d.kind == "projection" or d.kind == "sql_projection" then
      d.code = entries_of(d, consumers.sources, event_types, digests)
    end
  end
end

return code
