--- Performs the steps of streams.py on a test host, and prints each result as a line of JSON.
-- Usage: moontide lua streams_driver.lua FOLDER
local moontide = require "moontide"
local testing = require "moontide.testing"
local spelling = dofile((arg[0]:gsub("[^/]*$", "spelling.lua", 1)))

local folder = arg[1]
local plan = moontide.json.decode(assert(io.open(folder .. "/plan.json")):read "*a")
local host = spelling.install(testing.host { app = folder, database = testing.database() })
local steps = {}

-- The model's word for each error.
local ERRORS = {
  { "is closed and cannot", "closed" }, { "with a different", "reused" }, { "has no events", "missing" },
  { "add closes = true", "not closable" }, { "are archived in", "archived" }, { "never overwritten", "exists" },
  { "is reading past", "replaying" },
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
  for i, item in ipairs(items) do
    events[i] = moontide.event(item[1], { amount = item[2], seat = "front" }, { id = item[3] })
  end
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
---@param dry_run boolean
---@return boolean
function steps.close(aggregate, id, dry_run)
  local result = host:close_stream(aggregate, id, { dry_run = dry_run })
  return result.changed or result.closed == false
end

---@param aggregate string
---@param id string
---@return boolean
function steps.page(aggregate, id)
  return host:call("events.list", { aggregate_type = aggregate, aggregate = id }).archived or false
end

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
  host:run { failures = true }
  host:advance(61) -- idle consumers then store their checkpoints
  host:run { failures = true }
  local status = host:call "status"
  local seen = { rows = {}, events = moontide.array(), closed = moontide.object(), archived = moontide.object(),
    incomplete = moontide.array(), halted = moontide.array() }
  for _, name in ipairs { "remote", "mirror", unpack(readers) } do
    seen.rows[name] = moontide.object()
    for _, row in ipairs(host:query("SELECT read_model_id, state FROM " .. name)) do
      seen.rows[name][row.read_model_id] = moontide.json.decode(row.state).amounts
    end
  end
  for i, row in ipairs(host:query(EVENTS .. "EVENT_STORE UNION ALL " .. EVENTS .. "cart_events ORDER BY 5")) do
    local amount = moontide.json.decode(row.payload).amount or 0
    seen.events[i] = { row.aggregate_type, row.aggregate_id, row.sequence_no, amount }
  end
  for _, row in ipairs(status.streams or {}) do
    seen.closed[row.aggregate] = row.closed > 0 and row.closed or nil
    seen.archived[row.aggregate] = row.archived > 0 and row.archived or nil
  end
  for _, consumer in ipairs(status.consumers) do
    if tonumber(consumer.incomplete_through) then table.insert(seen.incomplete, consumer.name) end
    if consumer.halt_reason == "MISSING_HISTORY" then table.insert(seen.halted, consumer.name) end
  end
  table.sort(seen.incomplete)
  table.sort(seen.halted)
  return seen
end

local unused = {} -- the handlers of `late` for types that no event has

local function write_late()
  local file = assert(io.open(folder .. "/handlers/late.lua", "w"))
  file:write([[return require("moontide").projection "late" { aggregates = { "account" }, on_change = "rebuild",
    on = { Added = function(state, e)
    state.amounts = state.amounts or {}
    table.insert(state.amounts, e.payload.amount)
  end, ]], table.concat(unused), "} }")
  file:close()
end

---@param readers string[]
---@return table
function steps.deploy(readers)
  write_late()
  host:reload { accept = true }
  return steps.run(readers)
end

---@param readers string[]
---@return table
function steps.add_type(readers)
  unused[#unused + 1] = ("Unused%d = function() end, "):format(#unused)
  write_late()
  host:reload()
  return steps.run(readers)
end

---@param readers string[]
---@return table
function steps.accept(readers)
  host:resume("late", { accept = true })
  return steps.run(readers)
end

---@param name string
---@param aggregate string|false
---@param dry_run boolean
---@return integer[]
function steps.archive(name, aggregate, dry_run)
  host:advance(1)
  local result = host:call("archive.run",
    { to = folder .. "/" .. name, closed_before = "1ms", aggregate = aggregate or nil, dry_run = dry_run })
  return { result.streams, (result.changed or dry_run) and result.deleted or 0, result.waiting.name or 0 }
end

---@param name string
---@return integer
function steps.restore(name)
  local result = host:call("archive.run", { restore = folder .. "/" .. name })
  return result.changed and result.streams or 0
end

---@return boolean
function steps.expire()
  host:advance "30d"
  return true
end

---@param key string
---@return integer
function steps.history(key)
  local count, after = 0, nil
  repeat
    local page = host:history("balances", key, { after = after })
    for _, entry in ipairs(page.entries) do count, after = count + 1, entry.event.position end
  until not page.more
  return count
end

---@return number?
function steps.claims() return tonumber(host:decide("claims").reason) end

---@param name string
---@param force boolean
---@return boolean
function steps.rebuild(name, force)
  return host:rebuild(name, { restart = true, force = force, in_place = true }).changed
end

---@param name string
---@return boolean
function steps.side_by_side(name)
  host:rebuild(name, { side_by_side = true })
  repeat host:run() until not host:query("SELECT 1 FROM MOONTIDE_REBUILDS WHERE phase <> 'KEPT'")[1]
  return host:rebuild(name, { finish = true }).changed
end

---@param key string
---@return boolean
function steps.rebuild_key(key) return host:rebuild("balances", { keys = { key } }) ~= nil end

---@return boolean
function steps.diff()
  local counts = host:call("projections.diff", { projection = "balances" }).tables[1]
  return counts.changed + counts.added + counts.removed == 0
end

--- Every archive has been restored by now.
---@return table[]
function steps.changes() return spelling.changes(host, { "EVENT_STORE", "cart_events" }) end

-- The next three steps first let the host poll the source.

---@param readers string[]
---@return table
function steps.accept_remote(readers)
  host:run { failures = true }
  host:resume("remote", { accept = true })
  return steps.run(readers)
end

---@param readers string[]
---@return table
function steps.rebuild_remote(readers)
  host:run { failures = true }
  host:rebuild("remote", { force = true })
  return steps.run(readers)
end

---@param readers string[]
---@return table|string
function steps.refuse_remote(readers)
  local seen = steps.run(readers)
  local _, problem = pcall(host.rebuild, host, "remote")
  return tostring(problem):find "are archived in .*%.archive" and seen or "not refused"
end

for _, step in ipairs(plan) do
  local succeeded, result = pcall(steps[step[1]], unpack(step, 2))
  for _, known in ipairs(succeeded and {} or ERRORS) do
    if tostring(result):find(known[1], 1, true) then result = known[2] end
  end
  io.stdout:write(moontide.json.encode { result }, "\n")
end
host:close()
