--- Checks the topics that a consumer reads. Its declaration gets `sources`, `source` (the first one) and `aggregates`.
local _, native = ...
if type(native) ~= "table" then
  native = require "moontide.core"
end
local digest = require "moontide.declare_digest"
local reach = require "moontide.declare_reach"
local take = require "moontide.declare_take"

local fail, describe, contains = take.fail, take.describe, take.contains

local TOPICS = { "event-store", "event-capture" }
local READ_MODEL = "read-model:"
local CHANGED, RETRACTED = "read-model.Changed", "read-model.Retracted"
local READ_MODEL_TYPES = { CHANGED, "read-model.Deleted", RETRACTED }

local sources = {}

---@param source any
---@return string? name the projection of a read model topic
local function projection_of(source)
  return type(source) == "string" and source:match "^read%-model:(.*)" or nil
end

---@param source any
---@return string? name the moontide.source of a table's topic
local function table_of(source)
  return type(source) == "string" and source:match "^table:(.*)" or nil
end

---@param word any
---@param words string[]
---@return string
local function hint(word, words)
  local near = type(word) == "string" and native.nearest(word, words)
  return near and (' (did you mean "%s"?)'):format(near) or ""
end

---@param d table the declaration to fill
---@param spec table
function sources.build(d, spec)
  local given = spec.source == nil and "event-store" or spec.source
  local list = type(given) == "table" and given or { given }
  d.sources = {}
  for index, source in ipairs(list) do
    if d.kind == "route" and type(source) == "string" and source:find "/" and not projection_of(source)
      and not table_of(source) then
      fail(d, "source is the topic that a route reads; set the CloudEvents source with message_source = %s",
        describe(source))
    elseif not contains(TOPICS, source) and not projection_of(source) and not table_of(source) then
      fail(d, 'source is %s%s; it must be a topic: "event-store" (the default), "event-capture" or "%s" and a '
        .. [[projection's name, or "table:" and a source's name]], describe(source), hint(source, TOPICS), READ_MODEL)
    elseif contains(d.sources, source) then
      fail(d, 'source lists "%s" twice', source)
    end
    d.sources[index] = source
  end
  if #d.sources == 0 or #d.sources ~= #take.sorted_keys(list) then
    fail(d, "source must be a topic or a plain list of at least one topic")
  elseif #d.sources > 1 and d.kind == "route" then
    fail(d, "a route has one source; declare a route for each topic")
  end
  d.source = d.sources[1]
  local one_table = #d.sources == 1 and table_of(d.source)
  if spec.aggregates ~= nil and not contains(d.sources, "event-store") and not one_table then
    fail(d, 'aggregates: the topic "%s" has none; omit it', d.source)
  end
  d.aggregates = take.list(d, "aggregates", spec.aggregates)
end

--- Makes the key function of moontide.by_first. The host calls it with the stream's first event, and reports a
-- missing member if it returns nothing.
---@param d table
---@param field string
function sources.build_first(d, field)
  for _, source in ipairs(d.sources) do
    if source ~= "event-store" then
      fail(d, 'moontide.by_first reads the first event of a stream, so it needs the source "event-store", not "%s"',
        source)
    end
  end
  d.first_field = field
  d.key = function(first)
    local payload = first.payload
    local key = type(payload) == "table" and payload[field]
    if key and key ~= native.null then return key end
  end
end

--- Read model topics have only three message types. Sets `retracts` if the consumer asks for former states, and
--- `applies_all` if it keeps a state from which it undoes them.
---@param d table
function sources.check_types(d)
  for _, source in ipairs(d.sources) do
    if projection_of(source) and contains(d.types, RETRACTED) then d.retracts = true end
  end
  if d.kind == "saga" then
    d.applies_all = d.retracts and (d.handlers[CHANGED] or d.handlers["*"]) ~= nil
  elseif d.kind == "projection" or d.kind == "sql_projection" then
    d.applies_all = d.retracts
  elseif d.retracts and d.kind == "route" then
    fail(d, 'types: a route forwards only stored messages; handle "%s" in a listener and use ctx:publish', RETRACTED)
  end
  for _, source in ipairs(d.sources) do
    if not projection_of(source) then return end
  end
  for _, word in ipairs(d.types) do
    if word ~= "*" and not contains(READ_MODEL_TYPES, word) then
      fail(d, 'on: the topic "%s" has no messages of type %s%s; they are "%s", "%s" and "%s"', d.source,
        describe(word), hint(word, READ_MODEL_TYPES), unpack(READ_MODEL_TYPES))
    end
  end
end

--- Refuses the options with which a saga would miss a state and still receive its retraction.
---@param d table
function sources.check_saga(d)
  if not d.applies_all then return end
  local fix = d.starts_now and 'use start = "beginning"'
    or d.unknown == "dead_letter" and 'use unknown = "ignore"'
    or not d.starts[CHANGED] and ('add "%s" to starts'):format(CHANGED)
  if fix then fail(d, "would receive %s for states that it never saw; %s", RETRACTED, fix) end
end

---@param inspect moontide.Inspect
---@param fn function
---@return boolean
local function reads_only_arguments(inspect, fn)
  local _, tokens, upvalues = inspect(fn)
  for _, token in ipairs(tokens or {}) do
    if token == "require" then return false end
  end
  return tokens ~= nil and next(upvalues) == nil
end

local ANONYMOUS = { anonymous = true }

--- Adds all upcast steps that a key's input has passed to the key's digests.
---@param consumers table[]
---@param event_type table
---@param digests moontide.Digests
local function add_upcasts(consumers, event_type, digests)
  local steps = reach.upcasts(event_type, function(step) return digests:of(step) end)
  local logic = reach.upcasts(event_type, function(step) return digests:of(step, ANONYMOUS) end)
  for _, d in ipairs(steps and consumers or {}) do
    local reads = d.first_field or contains(d.types, "*") or contains(d.types, event_type.name)
    for _, name in ipairs(event_type.into) do reads = reads or contains(d.types, name) end
    if reads and d.declared_key and not d.applies_all then
      d.key_reach = native.sha256(d.key_reach .. steps):sub(1, 32)
      d.key_logic = d.key_logic ~= "" and native.sha256(d.key_logic .. logic):sub(1, 32) or ""
    end
  end
end

--- A retraction must go to the keys that its state went to, so the fingerprint of such a projection's key also covers
--- the functions and values that its key function reads. For other consumers, only the manifest holds that digest.
---@param consumers table[]
---@param event_types table[]
---@param digests moontide.Digests
local function digest_keys(consumers, event_types, digests)
  local inspect = digests.inspect
  local has_settings = next((inspect(native.config or {}))) ~= nil
  for _, d in ipairs(consumers) do
    if d.applies_all and d.kind ~= "saga" and d.key and not d.key_field then d.key_digest = digests:of(d.key) end
    local has_code = type(d.declared_key) == "function" and not d.key_field and not d.first_field
    d.key_reach = d.key_digest or has_code and digests:of(d.declared_key) or ""
    -- The key of a saga with associations has further functions.
    d.key_logic = has_code and not next(d.associations or {}) and digests:of(d.declared_key, ANONYMOUS) or ""
    local reads_more = has_code and not reads_only_arguments(inspect, d.declared_key)
    -- Hosts with equal scripts must not share a consumer if their settings give it different keys.
    d.key_values = has_settings and reads_more and d.key_reach or nil
    d.stable_key = (d.source == "event-store" or d.source == "event-capture") and #d.sources == 1 and not d.first_field
      and (d.key_field ~= nil or has_code and not reads_more)
  end
  for _, event_type in ipairs(event_types) do add_upcasts(consumers, event_type, digests) end
end

--- Sets the digests of each key. `earlier_keys` has those of earlier releases, if they differ.
---@param consumers table[]
---@param event_types table[]
---@param inspect moontide.Inspect
function sources.digest_keys(consumers, event_types, inspect)
  local digests = digest.new(inspect)
  digest_keys(consumers, event_types, digests)
  for _, earlier in ipairs(digests:earlier()) do
    local copies = {}
    for i, d in ipairs(consumers) do copies[i] = setmetatable({}, { __index = d }) end
    digest_keys(copies, event_types, earlier)
    for i, d in ipairs(consumers) do
      if copies[i].key_reach ~= d.key_reach then
        d.earlier_keys = d.earlier_keys or {}
        table.insert(d.earlier_keys, copies[i])
      end
    end
  end
end

---@param d table
---@param by_name table<string, table>
local function check_cycles(d, by_name)
  local queue, paths = { d }, { [d] = d.name }
  for _, reader in ipairs(queue) do
    for _, source in ipairs(reader.sources) do
      local read = by_name[projection_of(source)]
      if read == d then
        fail(d, "reads its own read models%s: a change would loop forever",
          reader == d and "" or (", indirectly: %s reads %s"):format(paths[reader], d.name))
      elseif read and not paths[read] then
        queue[#queue + 1], paths[read] = read, paths[reader] .. " reads " .. read.name
      end
    end
  end
end

--- Only one consumer can continue the work of a name.
---@param d table
---@param owners table<string, table> by current and former name
local function check_former_names(d, owners)
  for _, name in ipairs(d.renamed_from or {}) do
    local owner = owners[name]
    if owner then
      fail(d, 'renamed_from: "%s" already belongs to the %s "%s" (%s:%d)', name, owner.kind, owner.name, owner.file,
        owner.line)
    end
    owners[name] = d
  end
end

---@param d table
---@param tables table[]
local function check_tables(d, tables)
  local by_name = {}
  for _, source in ipairs(tables) do by_name["table:" .. source.name] = source end
  for _, topic in ipairs(d.sources) do
    local source = by_name[topic]
    if table_of(topic) and not source then
      fail(d, 'source is "%s"%s, and no moontide.source is called "%s"', topic, hint(topic, take.sorted_keys(by_name)),
        table_of(topic))
    elseif source and d.aggregates and #d.sources == 1
      and not (source.columns.aggregate_type or source.category_end or source.map) then
      fail(d, 'aggregates: the source "%s" has no columns.aggregate_type; omit it', source.name)
    end
  end
end

--- A read model topic must belong to a projection and must not feed itself. A table's source must be declared.
---@param consumers table[]
---@param tables table[]
function sources.check_all(consumers, tables)
  local by_name, projections = {}, {}
  for _, d in ipairs(consumers) do
    by_name[d.name] = d
    if d.kind == "projection" then projections[#projections + 1] = d.name end
  end
  for _, d in ipairs(consumers) do
    for _, source in ipairs(d.sources) do
      local wanted = projection_of(source)
      local found = by_name[wanted]
      if found and found.kind ~= "projection" then
        fail(d, 'source is "%s", and the %s "%s" (%s:%d) keeps no read models', source, found.kind, found.name,
          found.file, found.line)
      elseif wanted and not found then
        local near = native.nearest(wanted, projections)
        fail(d, 'source is "%s", and no projection is called "%s"%s', source, wanted,
          near and ('; did you mean "%s%s"?'):format(READ_MODEL, near) or "")
      end
    end
    check_tables(d, tables)
    check_cycles(d, by_name)
  end
  for _, d in ipairs(consumers) do
    check_former_names(d, by_name)
  end
end

return sources
