--- Performs the steps of backlogs.py on a test host, and prints each result as a line of JSON.
-- Usage: moontide lua backlogs_driver.lua FOLDER
local moontide = require "moontide"
local testing = require "moontide.testing"
local spelling = dofile((arg[0]:gsub("[^/]*$", "spelling.lua", 1)))

local folder, json = arg[1], moontide.json
local plan = json.decode(assert(io.open(folder .. "/plan.json")):read "*a")
local host = spelling.install(testing.host { app = folder, database = testing.database() })
local projections = { "items", "families", "spread" }
local steps = {}

local function run() host:run { failures = true } end

---@param events any[][] each has a stream, a type and a payload
local function append(events)
  for _, event in ipairs(events) do host:append("thing", event[1], { moontide.event(event[2], event[3]) }) end
end

---@param sql string selects `k` and `state`
---@return table<string, any[]>
local function states(sql)
  local seen = moontide.object()
  for _, row in ipairs(host:query(sql)) do seen[row.k] = json.decode(row.state).seen end
  return seen
end

---@return table
local function read_models()
  run()
  local tables = {}
  for _, name in ipairs(projections) do tables[name] = states("SELECT read_model_id AS k, state FROM " .. name) end
  return tables
end

---@param events any[][]
---@return table
function steps.add(events)
  append(events)
  return read_models()
end

---@return table
function steps.subscribe()
  local file = assert(io.open(folder .. "/handlers/mirror.lua", "w"))
  file:write [[local moontide = require "moontide"
  return moontide.projection "mirror" { source = "read-model:items", on = {
    ["read-model.Changed"] = function(_, event) return event.payload end,
    ["read-model.Deleted"] = function() return moontide.delete end,
  } }]]
  file:close()
  host:reload()
  table.insert(projections, "mirror")
  return read_models()
end

---@param voided string[] streams whose events no longer count
---@param options table
---@return table
function steps.rebuild(voided, options)
  for _, stream in ipairs(voided) do
    host:query("UPDATE EVENT_STORE SET event_type = 'Void' WHERE aggregate_id = ?", stream)
  end
  options.in_place = not options.side_by_side and not options.keys
  host:rebuild("items", options)
  if options.side_by_side then
    repeat run() until not host:query("SELECT 1 FROM MOONTIDE_REBUILDS WHERE phase <> 'KEPT'")[1]
    host:rebuild("items", { finish = true })
  end
  return read_models()
end

--- Lets all of the work fail, and retries it with one call.
---@param work function
---@param subject string
---@param filter table
---@return integer retried
local function fail_and_retry(work, subject, filter)
  host:query "INSERT INTO gate VALUES (1)"
  work()
  run()
  host:advance "2m"
  run()
  host:query "DELETE FROM gate"
  local result = host:call(subject .. ".retry", filter)
  host:advance(1)
  run()
  host:advance "1h"
  run()
  return result.retried or result.changed
end

---@param event_type string
---@return integer[]
local function emitted(event_type)
  local numbers = moontide.array()
  for i, event in ipairs(host:emitted(event_type)) do numbers[i] = event.payload.n end
  table.sort(numbers)
  return numbers
end

---@param numbers integer[]
---@return table
function steps.jobs(numbers)
  local retried = fail_and_retry(function()
    for _, n in ipairs(numbers) do host:emit("Wanted", { n = n }) end
  end, "jobs", { all = true })
  return { retried, emitted "Worked" }
end

---@param events any[][]
---@return table
function steps.letters(events)
  return { fail_and_retry(function() append(events) end, "dead-letters", { consumer = "echo" }), emitted "Echoed" }
end

---@param events any[][]
---@param subject string
---@param filter table
---@return table
function steps.sagas(events, subject, filter)
  local retried = fail_and_retry(function() append(events) end, subject, filter)
  local seen = states "SELECT saga_id AS k, state_json AS state FROM SAGA_INSTANCES"
  seen.retried = retried
  return seen
end

---@param events any[][]
---@return table
function steps.deadlines(events)
  local before, batch = #host:emitted "Turn", dofile(folder .. "/moontide.conf.lua").batch
  local seen = steps.sagas(events, "deadlines", { all = true })
  local turns, messages = host:emitted "Turn", 0
  for i = before + 1, #turns do
    assert(not turns[i].payload.deadline or messages <= batch, "a due deadline waited for more than one page")
    messages = turns[i].payload.deadline and 0 or messages + 1
  end
  return seen
end

---@return table[]
function steps.changes() return spelling.changes(host) end

host:query "CREATE TABLE gate (n INTEGER PRIMARY KEY)"
run()
for _, step in ipairs(plan) do
  local _, result = pcall(steps[step[1]], unpack(step, 2))
  io.stdout:write(json.encode { result }, "\n")
end
host:close()
