--- Returns a function that reads what a test host has stored and sent, as lists of rows by name.
local moontide = require "moontide"

-- Positions, claims and retry times are left out, because they depend on the turns of the consumers.
local RESULTS = {
  EVENT_STORE = "id, aggregate_type, aggregate_id, sequence_no, event_type, event_revision, payload, metadata",
  EVENT_CAPTURE_RECORDS = "id, event_type, event_revision, message_key, payload, metadata",
  OUTBOX = "outbox_route, event_id, event_type, correlation_id, causation_id, ordering_key, payload, metadata, status",
  MOONTIDE_OUTBOX_DELAYS = "outbox_route, event_id, event_type, ordering_key, payload, due_at",
  MOONTIDE_JOBS = "id, listener, event_type, event_id, ordering_key, status, attempts",
  MOONTIDE_INBOX = "inbox_name, message_source, message_id",
  MOONTIDE_SAGA_ASSOCIATIONS = "saga_type, name, value, saga_id, released",
  SAGA_INSTANCES = "saga_type, saga_id, state_json, completed_at",
  SAGA_DEADLINES = "saga_type, saga_id, name, due_at, payload_json, status",
  SAGA_STEPS = "saga_type, saga_id, step_name, state, command_id, compensation_id, sends, compensation_sends",
  CONSUMERS = "consumer_name, state, halt_reason",
  CONSUMER_UNDELIVERED_MESSAGES = "source_name, resolved_key, status, failure_count",
}
local BOOKKEEPING = {
  "MOONTIDE_", "CONSUMER_", "PARTITION_", "READ_MODEL_", "_GLOBAL_POSITION", "HIGH_WATER_MARK_STORE",
  "AGGREGATE_SNAPSHOTS", "COMMAND_RESULTS", "SCRIPT_VERSIONS", "SQLITE_",
}
local ON_SERVER = "SELECT table_name AS name FROM information_schema.tables WHERE table_schema = "

---@param name string in upper case
---@return string?
local function columns_of(name)
  if RESULTS[name] then return RESULTS[name] end
  for _, part in ipairs(BOOKKEEPING) do
    if name:find(part, 1, true) then return nil end
  end
  return "*"
end

---@param host table
---@return table<string, table[]>
return function(host)
  local list, quote = ON_SERVER .. "database()", "`"
  if host.database:find "^sqlite" then list = "SELECT name FROM sqlite_master WHERE type = 'table'" end
  if host.database:find "^postgres" then list, quote = ON_SERVER .. "current_schema()", '"' end
  local tables = { sent = moontide.array(host:sent()), requests = moontide.array(host:requests()) }
  for _, found in ipairs(host:query(list)) do
    local columns = columns_of(found.name:upper())
    if columns then
      local sql = ("SELECT %s FROM %s"):format(columns, quote .. found.name .. quote)
      local rows = host:query(sql)
      for _, row in ipairs(rows) do
        -- In a saga's separate table, the version starts at random, and 0.7.0 has no revision.
        if row.saga_type then row.version, row.revision = nil, nil end
      end
      tables[found.name:lower()] = moontide.array(rows)
    end
  end
  return tables
end
