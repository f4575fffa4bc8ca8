-- Adds many rows to the dump of version 7.
local bulk = {}

local SERIES = {
  sqlite = "(WITH RECURSIVE s(seq) AS (SELECT 1 UNION ALL SELECT seq + 1 FROM s WHERE seq < %d) SELECT seq FROM s) s",
  postgres = "generate_series(1, %d) AS s(seq)",
  mysql = "seq_1_to_%d",
}

local ID = {
  sqlite = "printf('00000000-0000-7000-8000-%012d', seq)",
  postgres = "('00000000-0000-7000-8000-' || lpad(seq::text, 12, '0'))::uuid",
  mysql = "concat('00000000-0000-7000-8000-', lpad(seq, 12, '0'))",
}

local ERROR = "error: no luck; requests that had succeeded: 2"

local function insert(db, count, sql)
  local time = ("'%s'"):format(db:moment "2020-01-01T11:00:00.000000Z")
  db:execute((sql:gsub("@%a+", { ["@id"] = ID[db.name], ["@time"] = time, ["@error"] = "'" .. ERROR .. "'" }))
    .. " FROM " .. SERIES[db.name]:format(count))
end

--- Adds failed jobs of the listener "bulk", with details and a counter in their errors.
---@param app table
---@param count integer
function bulk.jobs(app, count)
  insert(app.db, count, [[INSERT INTO MOONTIDE_JOBS
    (id, listener, event_type, event_id, event_size, created_at, status, due_at, attempts, last_error)
    SELECT @id, 'bulk', 'task.Due', @id, 2, @time, 'failed', @time, 1, @error]])
  insert(app.db, count, "INSERT INTO MOONTIDE_JOB_DETAILS (job_id, priority, hook_tries) SELECT @id, 7, 1")
end

--- Counts those jobs that the migration has converted.
---@param app table
---@return integer
function bulk.converted_jobs(app)
  return app:count "MOONTIDE_JOBS WHERE listener = 'bulk' AND priority = 7 AND hook_tries = 1 AND confirmed_calls = 2"
end

--- Adds stored events with a tag, and emitted events.
---@param app table
---@param count integer of each kind
function bulk.events(app, count)
  insert(app.db, count, [[INSERT INTO EVENT_STORE
    (id, aggregate_type, aggregate_id, sequence_no, event_type, payload, partition_key, global_position)
    SELECT @id, 'bulk', 'B-1', seq, 'bulk.Added', '{}', 0, 1000 + seq]])
  insert(app.db, count, "INSERT INTO MOONTIDE_EVENT_TAGS (tag, global_position) SELECT 'customer=B-1', 1000 + seq")
  insert(app.db, count, [[INSERT INTO EVENT_CAPTURE_RECORDS
    (id, global_position, partition_key, event_type, payload, occurred_at)
    SELECT @id, 1000 + seq, 0, 'bulk.Added', '{}', @time]])
  app:ok("schema", "repair-counters")
end

return bulk
