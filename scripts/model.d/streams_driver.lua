--- Performs the steps of streams.py on a test host, and prints each result as a line of JSON.
-- Usage: moontide lua streams_driver.lua FOLDER
local moontide = require "moontide"
local testing = require "moontide.testing"

local folder = arg[1]
local plan = moontide.json.decode(assert(io.open(folder .. "/plan.json")):read "*a")
local host = testing.host { app = folder, database = testing.database() }
local steps = {}

-- The model's word for each error.
local ERRORS = {
  { "is closed and cannot", "closed" }, { "with a different", "reused" }, { "has no events", "missing" },
  { "add closes = true", "not closable" },
}

---@param events table[]
---@return integer[]
local function sequences(events)
  local list = {}
  for i, event in ipairs(events) do list[i] = event.sequence end
  return list
end

---@param aggregate string
---@param id string
---@param items any[][]
---@return integer[]
function steps.append(aggregate, id, items)
  local events = {}
  for i, item in ipairs(items) do events[i] = moontide.event(item[1], { amount = item[2] }, { id = item[3] }) end
  return sequences(host:append(aggregate, id, events))
end

---@param aggregate string
---@param id string
---@param name string
---@param amount integer
---@param to string[]
---@param command_id string
---@return integer[]
function steps.command(aggregate, id, name, amount, to, command_id)
  return sequences(host:command(aggregate, id, name, { amount = amount, to = to }, { id = command_id }).events)
end

---@param aggregate string
---@param id string
---@return boolean
function steps.close(aggregate, id) return host:close_stream(aggregate, id).changed end

---@param aggregate string
---@param id string
---@return integer
function steps.state(aggregate, id)
  return host:call("aggregates.show", { aggregate = aggregate, id = id }).state.total or 0
end

---@param name string
---@return boolean
function steps.pause(name) return host:pause(name) ~= nil end

---@param name string
---@return boolean
function steps.resume(name) return host:resume(name) ~= nil end

local EVENTS = "SELECT aggregate_type, aggregate_id, sequence_no, payload, global_position FROM "

---@param readers string[]
---@return table
function steps.run(readers)
  host:run()
  local seen = { rows = {}, events = moontide.array(), closed = moontide.object() }
  for _, name in ipairs(readers) do
    seen.rows[name] = moontide.object()
    for _, row in ipairs(host:query("SELECT read_model_id, state FROM " .. name)) do
      seen.rows[name][row.read_model_id] = moontide.json.decode(row.state).amounts
    end
  end
  for i, row in ipairs(host:query(EVENTS .. "EVENT_STORE UNION ALL " .. EVENTS .. "cart_events ORDER BY 5")) do
    local amount = moontide.json.decode(row.payload).amount or 0
    seen.events[i] = { row.aggregate_type, row.aggregate_id, row.sequence_no, amount }
  end
  for _, row in ipairs((host:call "status").streams or {}) do
    seen.closed[row.aggregate] = row.closed > 0 and row.closed or nil
  end
  return seen
end

for _, step in ipairs(plan) do
  local succeeded, result = pcall(steps[step[1]], unpack(step, 2))
  for _, known in ipairs(succeeded and {} or ERRORS) do
    if tostring(result):find(known[1], 1, true) then result = known[2] end
  end
  io.stdout:write(moontide.json.encode { result }, "\n")
end
host:close()
