--- Declarations: what projection, sql_projection, listener and saga make of the tables that
-- scripts give them, checked. A declaration is a table with the fields
--   kind name file line source revision on_change passes_gaps single_owner aggregates (list or nil)
--   types (sorted) handlers (type -> function) key initial reset (functions or
--   nil) key_field (of moontide.by) first_field (of by_first) fields (list, sorted by name) table tables
--   retry (times in microseconds, or nil) on_error (word, function or nil)
--   starts_now (listener, saga) topic every_change (projection) and those of a saga
--   (declare_saga.lua)
--   returned_by (file)
-- It knows where it was made; the loader asks `collect` and `finish` which
-- ones a file returned.
local name, native = ...
if type(native) ~= "table" then
  native = require "moontide.core"
end
assert(name)
local decision = require "moontide.declare_decision"
local listener = require "moontide.declare_listener"
local envelope = require "moontide.declare_envelope"
local personal = require "moontide.declare_personal"
local query = require "moontide.declare_query"
local route = require "moontide.declare_route"
local saga = require "moontide.declare_saga"
local sources = require "moontide.declare_sources"
local saga_steps = require "moontide.declare_steps"
local tags = require "moontide.declare_tags"
local take = require "moontide.declare_take"
local types = require "moontide.types"

local fail, describe, contains, is_text = take.fail, take.describe, take.contains, take.is_text
local sorted_keys, is_identifier = take.sorted_keys, take.is_identifier
local NAME_MAX, IDENTIFIER_MAX = take.NAME_MAX, take.IDENTIFIER_MAX

local declare = {}
local Declaration = {
  __metatable = "moontide.declaration",
  __tostring = function(d)
    return ('%s "%s" (%s:%d)'):format(d.kind, d.name, d.file, d.line)
  end,
}

local made = {} -- in the order of making
local key_fields = setmetatable({}, { __mode = "k" }) -- key function of moontide.by -> field
local first_fields = setmetatable({}, { __mode = "k" }) -- result of moontide.by_first -> field
local declared = setmetatable({}, { __mode = "k" }) -- declaration -> true

--- The caller's file and line, as `level` counts from the function that asks.
local function place(level)
  local file, line = native.where(level + 1)
  return file or "?", line or 0
end

--- Where the first function of a declaration's table stands. A call in `return
-- moontide.projection { ... }` has no line of its own to show: it is gone by then.
local function place_of_table(spec)
  local file, first
  local function look(value)
    if type(value) ~= "function" then return end
    local where, line = native.where(value)
    if where and (file == nil or where == file and line < first) then
      file, first = where, line
    end
  end
  for _, value in pairs(spec) do
    look(value)
    if type(value) == "table" then
      for _, inner in pairs(value) do
        look(inner)
      end
    end
  end
  return file, first
end

-- What each kind of consumer takes.
local COMMON = { "source", "aggregates", "key", "on", "on_missing_history", "retry", "on_error", "distribution" }
local KEYS = {
  projection = { "revision", "on_change", "fields", "initial", "table", "topic", "changes", "renamed_from" },
  sql_projection = { "revision", "on_change", "tables", "reset", "renamed_from" },
  listener = listener.KEYS,
  saga = saga.KEYS,
  route = route.KEYS,
}

local function check_keys(d, spec)
  local words = {}
  for _, list in ipairs { COMMON, KEYS[d.kind] } do
    for _, word in ipairs(list) do
      -- who gives a saga a key is told of its id
      if word ~= "key" or d.kind ~= "saga" or spec.key ~= nil then
        words[#words + 1] = word
      end
    end
  end
  take.only(d, spec, words)
end

local ON_ERROR = { "halt", "dead_letter_key", "dead_letter", "skip" }

local function take_on_error(d, on_error)
  if on_error == nil or type(on_error) == "function" then
    return on_error
  end
  if d.applies_all and (on_error == "skip" or on_error == "dead_letter") then
    fail(d, 'on_error is "%s", but a %s that handles read-model.Retracted must apply every message in order; '
      .. 'use "dead_letter_key" or "halt"', on_error, d.kind)
  end
  for _, word in ipairs(ON_ERROR) do
    if on_error == word then return on_error end
  end
  local near = type(on_error) == "string" and native.nearest(on_error, ON_ERROR)
  fail(d, "on_error is %s%s; it must be a function or one of %s", describe(on_error),
    near and (' (did you mean "%s"?)'):format(near) or "", table.concat(ON_ERROR, ", "))
end

local function take_handlers(d, on, steps)
  if on == nil and steps ~= nil then
    return {}, {}
  elseif on == nil then
    fail(d, "no handlers: on = { [\"some.Type\"] = function ... } is missing")
  elseif type(on) == "table" and next(on) == nil then
    fail(d, "no handlers: on is empty")
  end
  return take.by_type(d, "on", on, "a handler")
end

local function check_topic(d, topic)
  if topic ~= nil and type(topic) ~= "boolean" then
    fail(d, "topic is %s; it must be true (write read models to a topic even without a declared reader) or omitted",
      describe(topic))
  end
  return topic == true
end

local function check_changes(d, word)
  if word ~= nil and word ~= "last" and word ~= "every" then
    fail(d, 'changes is %s; it must be "every" (the topic gets the state after each event) or "last" (once per batch)',
      describe(word))
  end
  return word == "every"
end

local function check_missing_history(d, word)
  if word ~= nil and word ~= "halt" and word ~= "continue" then
    fail(d, 'on_missing_history is %s; it must be "continue" (after the gap, marked as incomplete) or "halt"',
      describe(word))
  end
  return word == "continue"
end

local function check_distribution(d, word)
  if word ~= nil and word ~= "partitions" and word ~= "single-owner" then
    fail(d, 'distribution is %s; it must be "single-owner" (one host applies all of it) or "partitions"',
      describe(word))
  end
  return word == "single-owner"
end

local function check_on_change(d, on_change)
  if on_change ~= nil and on_change ~= "rebuild" and on_change ~= "side-by-side" and on_change ~= "continue" then
    fail(d, 'on_change is %s; it must be "continue", "rebuild" or "side-by-side"', describe(on_change))
  end
  return on_change
end

--- A consumer that undoes states must see each of them.
---@param d table
---@param word any
---@return string?
local function check_on_rebuild(d, word)
  if word ~= nil and word ~= "ignore" and word ~= "handle" then
    fail(d, 'on_rebuild is %s; it must be "ignore" or "handle"', describe(word))
  elseif word == "ignore" and d.handlers["read-model.Retracted"] then
    fail(d, 'on_rebuild = "ignore" would retract states that it never saw; remove it')
  end
  return word
end

local function check_start(d, start)
  if start == nil then
    fail(d, 'start is missing: use "now" (only new messages) or "beginning" (all messages in the topic)%s',
      d.kind == "listener" and '; for typed events, set delivery = "sync" or "deferred" instead' or "")
  elseif start ~= "now" and start ~= "beginning" then
    fail(d, 'start is %s; it must be "now" or "beginning"', describe(start))
  end
  return start == "now"
end

local RESERVED = {
  read_model_id = "every query table already has a column with that name; choose another name",
  message_id = "every query table already has a column with that name; choose another name",
  state = "every query table already has a column with that name; choose another name",
  key = "key is reserved for the read model's key in `moontide read`; choose another name",
}

local function take_fields(d, fields)
  if fields == nil then
    return {}
  elseif type(fields) ~= "table" then
    fail(d, "fields is %s; it must be a table of names and types", describe(fields))
  end
  local list, seen = {}, {}
  for _, field in ipairs(sorted_keys(fields)) do
    local t = fields[field]
    if not is_identifier(field) then
      fail(d, "fields: %s is not a valid column name (letters, digits and _, not starting with a digit, at most %d)",
        type(field) == "string" and describe(field) or "[" .. tostring(field) .. "]", IDENTIFIER_MAX)
    elseif RESERVED[field:lower()] then
      fail(d, "fields.%s: %s", field, RESERVED[field:lower()])
    elseif seen[field:lower()] then
      fail(d, "fields.%s and fields.%s would be the same column", seen[field:lower()], field)
    elseif not types.is(t) then
      fail(d, "fields.%s is %s, not a type of moontide.types%s", field, describe(t),
        type(t) == "function" and "; call the type, as in t.text()" or "")
    elseif (t.max or 0) > 255 then
      fail(d, "fields.%s: a text column holds at most 255 characters; lower max", field)
    elseif not t.column then
      fail(d, "fields.%s: a %s cannot be a column; keep it in the state without declaring it", field, t.type)
    end
    seen[field:lower()] = field
    list[#list + 1] = take.field(field, t)
  end
  return list
end

--- A path, or one per dialect.
local function take_tables(d, tables)
  if tables == nil or type(tables) == "string" and tables ~= "" then
    return tables
  elseif type(tables) ~= "table" or next(tables) == nil then
    fail(d, "tables is %s; it must be the path of an SQL file, or one per dialect",
      type(tables) == "table" and "empty" or describe(tables))
  end
  local copy = {}
  for _, dialect in ipairs(sorted_keys(tables)) do
    declare.check_dialect(dialect, function(...)
      fail(d, "tables: " .. select(1, ...), select(2, ...))
    end)
    if type(tables[dialect]) ~= "string" or tables[dialect] == "" then
      fail(d, "tables.%s is %s; it must be the path of an SQL file", dialect, describe(tables[dialect]))
    end
    copy[dialect] = tables[dialect]
  end
  return copy
end

local DIALECTS = { "sqlite", "postgres", "mysql", "h2", "hsqldb" }

function declare.check_dialect(dialect, raise)
  if not contains(DIALECTS, dialect) then
    local near = type(dialect) == "string" and native.nearest(dialect, DIALECTS)
    raise("%s is not a dialect%s", tostring(dialect), near and ('; did you mean "%s"?'):format(near)
      or "; expected one of: " .. table.concat(DIALECTS, ", "))
  end
end

local function check_name(kind, given, file, line)
  local control = type(given) == "string" and given:match "%c"
  if control then
    error(('%s:%d: moontide.%s "%s": the name has a control character, byte %d'):format(
      file, line, kind, (given:sub(1, NAME_MAX):gsub("%c", "?")), control:byte()), 0)
  elseif not is_text(given, NAME_MAX) then
    if line == 0 and type(given) == "table" then
      local found, first = place_of_table(given)
      file, line = found or file, first or line
    end
    local where = line > 0 and ("%s:%d: "):format(file, line) or ""
    local example = ('moontide.%s "orders" { ... }'):format(kind)
    error(("%smoontide.%s takes a name of 1 to %d characters before its table, as in %s"):format(
      where, kind, NAME_MAX, example), 0)
  end
end

local function build_consumer(d, spec)
  check_keys(d, spec)
  require("moontide.declare_reach").remember(d, spec)
  sources.build(d, spec)
  d.revision = (spec.revision == nil or d.kind == "saga") and 1 -- a saga's option describes its state
    or take.range(d, "revision", spec.revision, 1, take.NUMBER_MAX, true)
  d.on_change = check_on_change(d, spec.on_change)
  if spec.renamed_from == false and d.kind ~= "projection" and d.kind ~= "sql_projection" then
    d.denies_moves = true
  elseif spec.delivery == nil then
    d.renamed_from = take.renamed_from(d, spec)
  end
  d.passes_gaps = check_missing_history(d, spec.on_missing_history)
  d.single_owner = check_distribution(d, spec.distribution)
  if d.kind == "saga" then
    d.key = saga.key(d, spec)
  else
    d.key = take.a_function(d, spec, "key")
  end
  d.key_field = key_fields[d.key]
  d.declared_key = d.kind == "saga" and spec.id or spec.key
  if first_fields[d.key] then sources.build_first(d, first_fields[d.key]) end
  if d.kind == "route" then
    route.build(d, spec)
  else
    d.handlers, d.types = take_handlers(d, spec.on, d.kind == "saga" and spec.steps or nil)
  end
  sources.check_types(d)
  d.on_rebuild = check_on_rebuild(d, spec.on_rebuild)
  d.retry = take.retry(d, spec.retry)
  d.on_error = take_on_error(d, spec.on_error)
  if d.kind == "projection" then
    d.initial = take.a_function(d, spec, "initial")
    d.fields = take_fields(d, spec.fields)
    -- A unique value can pass from one key to another, which needs one order over all keys.
    for _, field in ipairs(d.fields) do
      if field.unique and spec.distribution == nil then d.single_owner = true end
    end
    if spec.table ~= nil and not is_identifier(spec.table) then
      fail(d, "table is %s; it must be a table's name (letters, digits and _, not starting with a digit, at most %d)",
        describe(spec.table), IDENTIFIER_MAX)
    end
    d.table = spec.table
    d.topic = check_topic(d, spec.topic)
    d.every_change = check_changes(d, spec.changes)
  elseif d.kind == "listener" or d.kind == "route" then
    d.fields = {}
    if d.kind == "listener" then listener.build(d, spec) end
    d.tables = take_tables(d, spec.tables)
    d.starts_now = not d.delivery and check_start(d, spec.start)
  elseif d.kind == "saga" then
    d.states_start = spec.start ~= nil
    d.starts_now = d.states_start and check_start(d, spec.start)
    saga.build(d, spec)
    sources.check_saga(d)
    for _, association in ipairs(d.associations) do association.field = key_fields[association.value] end
  else
    d.fields = {}
    d.reset = take.a_function(d, spec, "reset")
    if d.on_change and d.on_change ~= "continue" and not d.reset then
      fail(d, 'on_change = "%s" needs reset = function(ctx) ... end, which empties the tables', d.on_change)
    elseif d.on_change == "side-by-side" and spec.tables == nil then
      fail(d, 'on_change = "side-by-side" needs a `tables` file, from which the new tables are created')
    end
    d.tables = take_tables(d, spec.tables)
  end
end

-- What builds each kind, and what shares its names.
local KINDS = {
  projection = { build = build_consumer, names = "projection" },
  sql_projection = { build = build_consumer, names = "projection" },
  listener = { build = build_consumer, names = "projection" },
  saga = { build = build_consumer, names = "projection" },
  route = { build = build_consumer, names = "projection" },
  inbox = { build = require "moontide.declare_inbox", names = "inbox" },
  schedule = { build = require "moontide.declare_schedule", names = "schedule" },
  event_type = { build = require "moontide.declare_event_type", names = "event type" },
  aggregate = { build = require "moontide.declare_aggregate", names = "aggregate" },
  decision = { build = decision.build, names = "aggregate" },
  outbox = { build = require "moontide.declare_outbox", names = "outbox" },
  source = { build = require "moontide.declare_source", names = "source" },
  query = { build = query.build, names = "query" },
  publisher = { build = require "moontide.declare_publisher", names = "publisher" },
}

local function build(d, spec)
  if type(spec) ~= "table" then
    fail(d, "takes a table, not %s", describe(spec))
  end
  KINDS[d.kind].build(d, spec)
end

--- declare.kind(kind) -> function(name) -> function(spec) -> declaration
function declare.kind(kind)
  return function(given)
    local file, line = place(2)
    check_name(kind, given, file, line)
    local d = { kind = kind, name = given, file = file, line = line }
    made[#made + 1] = d -- a name without a table is a declaration, too
    return function(spec)
      if declared[d] then
        fail(d, "is already declared")
      end
      build(d, spec)
      declared[d] = true
      return setmetatable(d, Declaration)
    end
  end
end

--- key_of(field, key): notes which field of the payload the key function takes.
function declare.key_of(field, key)
  key_fields[key] = field
  return key
end

--- Notes that `marker` stands for a field of the stream's first event.
---@param field string
---@param marker function
---@return function marker
function declare.first_of(field, marker)
  first_fields[marker] = field
  return marker
end

--- is(value): whether it is a declaration.
function declare.is(value)
  return declared[value] == true
end

local returned = {} -- declaration -> true
local ordered = {} -- in the order of files and of their lists

--- The declarations that the files have returned.
---@return table[]
function declare.all()
  return ordered
end

local checked = 0 -- how many of `made` belong to files that were collected

--- A declaration that the file made and did not return, if there is one.
local function left_out()
  for index = checked + 1, #made do
    if not returned[made[index]] then
      return made[index]
    end
  end
end

--- Raises for a file that gives no declaration: it left one out, or it is a
-- module that lies in the wrong folder.
local function fail_file(file, message)
  local d = left_out()
  if d and not declared[d] then
    -- the call in `return moontide.saga "x"` is gone by then, and its line with it
    local known = d.line > 0
    error(('%s:%d: moontide.%s "%s" has no table after its name'):format(known and d.file or file,
      known and d.line or 1, d.kind, d.name), 0)
  elseif d then
    fail(d, "is created here but not returned from the file; add it to the file's return value")
  end
  local folder, base = file:match "^(.*/)([^/]*)$"
  error(("%s:1: %s; put modules for require in a subfolder, such as %slib/%s"):format(
    file, message, folder or "", base or file), 0)
end

local function take_returned(file, value, path, depth)
  if declared[value] then
    if not returned[value] then
      returned[value] = true
      value.returned_by = file
      ordered[#ordered + 1] = value
    end
    return
  end
  local tag = type(value) == "table" and getmetatable(value)
  if type(value) ~= "table" or (tag and tag ~= "moontide.array") or depth > 16 then
    if type(value) ~= "table" then
      fail_file(file, ("%s is %s, not a declaration"):format(path, describe(value)))
    end
    error(("%s:1: %s is %s, not a declaration"):format(file, path, describe(value)), 0)
  end
  local count = 0
  for _ in pairs(value) do
    count = count + 1
  end
  for index = 1, count do
    if value[index] == nil then
      fail_file(file, path .. " must be a plain list of declarations")
    end
    take_returned(file, value[index], ("%s[%d]"):format(path, index), depth + 1)
  end
end

--- collect(file, ...): takes what the file's chunk returned.
function declare.collect(file, ...)
  local count = select("#", ...)
  if count == 0 or (count == 1 and (...) == nil) then
    fail_file(file, "returns nothing, but each file in the scripts folder must return a declaration or a list of them")
  elseif count > 1 then
    error(file .. ":1: returns several values; put the declarations into one list", 0)
  end
  local before = #ordered
  take_returned(file, (...), "the return value", 0)
  if #ordered == before and not declared[(...)] then
    fail_file(file, "returns no declaration")
  end
  checked = #made
end

local function by_name(a, b)
  return a.name < b.name
end

-- Those that a declaration names, as its list `publishes` of { to, what } says.
local function check_publishers(publishers)
  local names, known = {}, {}
  for _, p in ipairs(publishers) do
    names[#names + 1], known[p.name] = p.name, true
  end
  for _, d in ipairs(ordered) do
    for _, use in ipairs(d.publishes or {}) do
      if not known[use.to] then
        local near = native.nearest(use.to, names)
        fail(d, '%s: no publisher is called "%s"%s', use.what, use.to, near and ('; did you mean "%s"?'):format(near)
          or ('; add moontide.publisher "%s" { to = "..." } to a file\'s return value'):format(use.to))
      end
    end
  end
end

--- finish(inspect, library, untimed) -> the consumers in order, the aggregates, the event types and the
-- publishers, both sorted by name; raises for one that was left out, for two of
-- one name, and for a publisher that is named and not declared.
function declare.finish(inspect, library, untimed)
  local names = {}
  for _, d in ipairs(made) do
    if not declared[d] then
      error(('%s:%d: moontide.%s "%s" has no table after its name'):format(d.file, d.line, d.kind, d.name), 0)
    elseif not returned[d] then
      fail(d, "is created here but not returned from the file; add it to the file's return value")
    end
    local group = KINDS[d.kind].names
    local key = group .. "\0" .. d.name
    local other = names[key]
    if other then
      fail(d, "is already declared at %s:%d; every %s needs a unique name", other.file, other.line,
        (other.kind == "listener" or other.kind == "saga" or other.kind == "route") and "consumer" or group)
    end
    names[key] = d
  end
  for _, d in ipairs(ordered) do
    for _, former in ipairs((d.kind == "inbox" or d.kind == "outbox") and d.renamed_from or {}) do
      local key = d.kind .. "\0" .. former
      local owner = names[key]
      if owner then
        fail(d, 'renamed_from: "%s" already belongs to the %s "%s" (%s:%d)', former, owner.kind, owner.name,
          owner.file, owner.line)
      end
      names[key] = d
    end
  end
  local consumers, aggregates, event_types, publishers = {}, {}, {}, {}
  local lists = { aggregate = aggregates, event_type = event_types, publisher = publishers, inbox = {} }
  lists.decision = aggregates
  publishers.outboxes = {}
  lists.outbox = publishers.outboxes
  event_types.schedules = {}
  lists.schedule = event_types.schedules
  consumers.sources = {}
  lists.source = consumers.sources
  consumers.queries = {}
  lists.query = consumers.queries
  local typed_listeners = {}
  for _, d in ipairs(ordered) do
    local list = d.delivery and typed_listeners or lists[d.kind] or consumers
    list[#list + 1] = d
  end
  -- They are not consumers either, so they follow the aggregates.
  for _, list in ipairs { typed_listeners, require("moontide.declare_calls").listeners(ordered) } do
    for _, d in ipairs(list) do aggregates[#aggregates + 1] = d end
  end
  listener.check_all(ordered)
  saga_steps.check_all(ordered)
  query.check_all(consumers.queries, consumers)
  sources.check_all(consumers, consumers.sources)
  table.sort(event_types, by_name)
  sources.digest_keys(consumers, event_types, inspect)
  untimed(require("moontide.declare_reach").digest_states, aggregates, event_types, inspect, library)
  require("moontide.declare_reach").digest_inputs(consumers, event_types, inspect, library)
  untimed(require("moontide.declare_code").digest, consumers, event_types, inspect, library)
  decision.check_all(ordered, tags.add_implicit)
  tags.check_all(ordered, inspect, library)
  personal.check_all(consumers, event_types, aggregates)
  for _, aggregate in ipairs(aggregates) do
    for _, d in ipairs(aggregate.closes and consumers or {}) do d.beside_closing = true end
  end
  event_types.exposed, event_types.ambiguous =
    require("moontide.declare_strict").check_all(ordered, event_types, inspect)
  require("moontide.declare_reach").digest_readers(consumers, inspect)
  require("moontide.declare_reach").digest_readers(aggregates, inspect)
  table.sort(publishers, by_name)
  check_publishers(publishers)
  envelope.check_all(publishers, consumers)
  return consumers, aggregates, event_types, publishers, lists.inbox
end

return declare
