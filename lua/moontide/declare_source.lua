--- Checks moontide.source and resolves its layout. host/store/source/source_declaration.h describes the result.
local take = require "moontide.declare_take"

local fail, describe = take.fail, take.describe

local KEYS = { "database", "layout", "table", "columns", "map", "sequence", "settle", "ordered", "counter", "marks",
  "topic", "row_security" }
local ROLES = { "position", "id", "key", "type", "payload", "metadata", "occurred_at", "revision", "aggregate_type",
  "sequence", "tenant", "kind", "archived", "skipped", "binary_payload", "stream" }
local ESSENTIAL = { position = true, type = true, payload = true }
-- If one of these differs from the layout, its sequence may no longer count within its streams.
local OF_STREAM = { sequence = true, tenant = true, aggregate_type = true }
local NAME_MAX = take.NAME_MAX - #"table:"

-- `columns` lists ROLE=COLUMN. A question mark makes a column optional, and a bar separates alternative names.
-- The other fields are copied to the declaration.
local LAYOUTS = {
  moontide = {
    tables = "EVENT_STORE",
    columns = [[position=global_position id=id key=aggregate_id type=event_type payload=payload metadata=metadata
      occurred_at=occurred_at revision=event_revision aggregate_type=aggregate_type sequence=sequence_no]],
    counter = "EVENT_STORE_GLOBAL_POSITION",
    marks = "HIGH_WATER_MARK_STORE",
    topic = "event-store",
  },
  ["message-db"] = {
    tables = "message_store.messages",
    columns = [[position=global_position id=id key=stream_name type=type payload=data metadata=metadata
      occurred_at=time sequence=position]],
    category_end = "-",
    null_payload = "{}",
  },
  emmett = {
    tables = "emt_messages",
    columns = [[position=global_position id=message_id key=stream_id type=message_type payload=message_data
      metadata=message_metadata occurred_at=created sequence=stream_position tenant?=partition kind?=message_kind
      archived?=is_archived]],
    first_sequence = 1,
    default_tenant = "emt:default",
    event_kind = "E",
  },
  eventsourcing = {
    tables = "stored_events",
    columns = "position=notification_id|rowid key=originator_id type=topic payload=state sequence=originator_version",
    first_sequence = 1,
  },
  axon = {
    tables = "DomainEventEntry|domain_event_entry",
    columns = [[position=globalIndex id=eventIdentifier key=aggregateIdentifier type=payloadType payload=payload
      metadata=metaData occurred_at=timeStamp revision=payloadRevision aggregate_type=type sequence=sequenceNumber]],
  },
  -- Marten can draw positions before the transaction that uses them, so lock holders alone are not enough.
  marten = {
    tables = "mt_events",
    columns = [[position=seq_id id=id key=stream_id type=type payload=data metadata?=headers occurred_at=timestamp
      sequence=version tenant?=tenant_id archived?=is_archived skipped?=is_skipped binary_payload?=bdata]],
    sequence = "mt_events_sequence",
    first_sequence = 1,
    default_tenant = "*DEFAULT*",
    tombstone = "tombstone",
    settle = 3e6,
    settle_adds = true,
  },
}

local CAPTURE = {
  tables = "EVENT_CAPTURE_RECORDS",
  columns = [[position=global_position id=id key=message_key type=event_type payload=payload metadata=metadata
    occurred_at=occurred_at revision=event_revision]],
  counter = "EVENT_CAPTURE_GLOBAL_POSITION",
  marks = "HIGH_WATER_MARK_STORE",
  topic = "event-capture",
  optional_key = true,
}

local PLAIN = { columns = "position=position key=key type=type payload=payload" }

---@param d table
---@param key string
---@param value any
---@return string
local function take_name(d, key, value)
  local schema, name = (type(value) == "string" and value or ""):match "^(.-)%.(.*)$"
  if not take.is_identifier(name or value) or schema and not take.is_identifier(schema) then
    fail(d, '%s is %s; it must be a name like "events" or "shop.events"', key, describe(value))
  end
  return value
end

---@param d table
---@param spec table
---@return table
local function layout_of(d, spec)
  if spec.layout ~= nil and not LAYOUTS[spec.layout] then
    fail(d, "layout is %s%s", describe(spec.layout), take.hint(spec.layout, take.sorted_keys(LAYOUTS)))
  elseif spec.layout ~= "moontide" and (spec.topic ~= nil or spec.marks ~= nil) then
    fail(d, '%s requires layout = "moontide"', spec.topic ~= nil and "topic" or "marks")
  elseif spec.topic ~= nil and spec.topic ~= "event-store" and spec.topic ~= "event-capture" then
    fail(d, 'topic is %s; it must be "event-store" (the default) or "event-capture"', describe(spec.topic))
  elseif spec.layout == nil and spec.table == nil then
    fail(d, "needs a layout, or a table and its columns; the layouts are %s",
      table.concat(take.sorted_keys(LAYOUTS), ", "))
  end
  return spec.topic == "event-capture" and CAPTURE or LAYOUTS[spec.layout] or PLAIN
end

--- A Moontide store keeps its counter and its marks in the schema of its events.
---@param d table
---@param given any
local function take_tables(d, given)
  if given == nil then return end
  local list = type(given) == "table" and take.list(d, "table", given) or { given }
  for _, name in ipairs(list) do take_name(d, "table", name) end
  d.tables = table.concat(list, ",")
  local schema = list[1]:match "^.-%."
  if schema and d.marks then d.counter, d.marks = schema .. d.counter, schema .. d.marks end
end

---@param d table
---@param defaults string
---@param given any
local function take_columns(d, defaults, given)
  if type(given) ~= "table" then
    fail(d, 'columns is %s; it must be a table like { payload = "body" }', describe(given))
  end
  take.only(d, given, ROLES, "columns: ")
  d.columns, d.required = {}, {}
  for role, optional, names in defaults:gmatch "([%w_]+)(%??)=(%S+)" do
    d.columns[role], d.required[role] = names, optional == ""
  end
  if d.layout and not d.marks and given.key ~= false then d.columns.stream = d.columns.key end
  for _, role in ipairs(take.sorted_keys(given)) do
    local name = given[role]
    if not take.is_identifier(name) and (name ~= false or ESSENTIAL[role]) then
      fail(d, "columns.%s is %s; it must be a column name", role, describe(name))
    elseif role == "kind" and not d.event_kind then
      fail(d, 'columns.kind requires layout = "emmett"; to skip other rows, read a view or use map')
    end
    if OF_STREAM[role] and not given.stream then d.columns.stream = nil end
    d.columns[role], d.required[role] = name or nil, name ~= false
  end
  d.optional_key = d.optional_key or not d.columns.key
end

---@param d table
---@param spec table
local function take_rule(d, spec)
  local given = {}
  for _, key in ipairs { "sequence", "settle", "ordered", "counter" } do
    if spec[key] ~= nil then given[#given + 1] = key end
  end
  if #given > 1 then
    fail(d, "%s and %s are different rules for the order of rows; keep one", given[1], given[2])
  elseif d.marks and given[1] and given[1] ~= "counter" then
    fail(d, '%s is not needed with layout = "moontide", which has a mark of its own', given[1])
  elseif spec.ordered ~= nil and spec.ordered ~= true then
    fail(d, "ordered is %s; it must be true (rows commit in position order) or omitted", describe(spec.ordered))
  end
  if given[1] and given[1] ~= "sequence" then d.settle, d.settle_adds = nil, nil end
  if spec.settle ~= nil then d.settle = take.duration(d, "settle", spec.settle) end
  if d.settle == 0 then fail(d, "settle must be longer than 0, and longer than the writers' transactions") end
  d.ordered = spec.ordered
  for _, key in ipairs { "sequence", "counter", "marks" } do
    if spec[key] ~= nil then d[key] = take_name(d, key, spec[key]) end
  end
end

--- A host connects again when a reload changes the signature.
---@param d table
---@return string
local function signature(d)
  local parts = { d.map and "map" or "" }
  for _, fields in ipairs { d, d.columns, d.required } do
    for _, key in ipairs(take.sorted_keys(fields)) do
      local value = fields[key]
      if key ~= "file" and key ~= "line" and type(value) ~= "table" and type(value) ~= "function" then
        parts[#parts + 1] = key .. "=" .. tostring(value)
      end
    end
  end
  return table.concat(parts, " ")
end

---@param d table the declaration to fill
---@param spec table
return function(d, spec)
  take.only(d, spec, KEYS)
  if not take.is_text(d.name, NAME_MAX) then fail(d, "the name may have at most %d characters", NAME_MAX) end
  if spec.database ~= nil and (type(spec.database) ~= "string" or not spec.database:find "^[^.:/]+$") then
    fail(d, 'database must be a name from `databases` in moontide.conf.lua, such as "shop", and not a URL')
  end
  if spec.row_security ~= nil and spec.row_security ~= "intended" then
    fail(d, 'row_security is %s; it must be "intended" or omitted', describe(spec.row_security))
  end
  d.row_security = spec.row_security
  local layout = layout_of(d, spec)
  for key, value in pairs(layout) do d[key] = value end
  d.layout, d.database, d.map = spec.layout, spec.database, take.a_function(d, spec, "map")
  take_tables(d, spec.table)
  take_columns(d, layout.columns, spec.columns == nil and {} or spec.columns)
  take_rule(d, spec)
  d.signature = signature(d)
end
