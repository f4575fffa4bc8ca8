--- Performs a history of erasures.py on a test host, and prints a line of JSON for each run of an erasure.
-- Usage: moontide lua erasures_driver.lua FOLDER PROGRAM. The product may refuse an action, which then has no effect.
local moontide = require "moontide"
local testing = require "moontide.testing"
local spelling = dofile((arg[0]:gsub("[^/]*$", "spelling.lua", 1)))

local folder, program = arg[1], arg[2]
local json = moontide.json

---@param path string
---@return string
local function read(path) return assert(io.open(path)):read "*a" end

local source, plan = read((arg[0]:gsub("driver%.lua$", "app.lua"))), json.decode(read(folder .. "/plan.json"))
local versions, refused, owners, steps = {}, {}, {}, {}
for _, role in ipairs { "people", "shops", "notes", "mirror", "labels" } do
  versions[role] = { name = role, rate = 1, reads = true, copies = true, column = true, on_change = "rebuild" }
end

local function write_script()
  local file = assert(io.open(folder .. "/handlers/app.lua", "w"))
  assert(file:write((source:gsub("%[%[{}%]%]", "[[" .. json.encode(versions) .. "]]"))))
  file:close()
end

write_script()
local database = testing.database()
local host = spelling.install(testing.host { app = folder, database = database })

local LISTINGS = {
  sqlite = "SELECT name FROM sqlite_master WHERE type = 'table'",
  postgr = "SELECT table_name::text AS name FROM information_schema.tables WHERE table_schema = current_schema()",
  ["jdbc:h"] = "SELECT table_name AS name FROM information_schema.tables WHERE table_schema = CURRENT_SCHEMA",
}
local LISTING = LISTINGS[database:sub(1, 6)] or [[SELECT table_name AS name FROM information_schema.tables
  WHERE table_schema = DATABASE() AND table_type = 'BASE TABLE']]

--- Gives the JSON of each column its plain spelling, because an escape would hide a marker.
---@param rows table[]
---@return table[]
local function plain(rows)
  for _, row in ipairs(rows) do
    for column, value in pairs(row) do
      if type(value) == "string" and value:find "^%s*{" then row[column] = json.encode(json.decode(value)) end
    end
  end
  return moontide.array(rows)
end

local dumps = 0 -- PostgreSQL refuses a prepared `SELECT *` whose columns have changed, so each dump has its own text

---@return table<string, table[]>
local function dump()
  local tables = {}
  dumps = dumps + 1
  for _, row in ipairs(host:query(LISTING)) do
    if row.name:lower() ~= "moontide_releases" then -- it has only scripts, in a binary column
      tables[row.name:lower()] = plain(host:query(("SELECT * FROM %s d%d"):format(row.name, dumps)))
    end
  end
  return tables
end

--- Prints the reports that `erase` returns by subject, and the database before and after it.
---@param erase fun(): table<string, table>
---@return table<string, table>
local function observe(erase)
  local before, reports = dump(), erase()
  io.stdout:write(json.encode { step = plan.at, before = before, reports = reports, after = dump() }, "\n")
  return reports
end

---@param option string
---@return table[]
local function forget_lines(option)
  local pipe = assert(io.popen(("DATABASE_URL='%s' '%s' --json forget %s"):format(database, program, option)))
  local lines = {}
  for line in pipe:lines() do lines[#lines + 1] = json.decode(line) end
  pipe:close()
  assert(not (lines[1] and lines[1].error), json.encode(lines))
  return lines
end

---@param role string
---@return string
local function name_of(role) return versions[role] and versions[role].name or role end

--- Changes the scripts, and restores them if the product refuses the deployment.
---@param change function
local function deploy(change)
  local former = json.encode(versions)
  if pcall(change) then write_script() end
  if pcall(host.reload, host) then return end
  versions = json.decode(former)
  write_script()
end

function steps.append(stream, event_type, payload, metadata)
  owners["customer" .. stream] = payload.customer
  host:append("customer", stream, { moontide.event(event_type, payload, { metadata = metadata }) })
end

function steps.pack(kind, id, payload)
  owners[kind .. id] = payload.customer
  host:append(kind, id, { moontide.event("Packed", payload) })
end

function steps.visit(payload) host:emit("Visited", payload) end
function steps.run() host:run { failures = true } end
function steps.relay() host:relay { failures = true } end
function steps.advance(minutes) host:advance(minutes * 60) end
function steps.retry() host:retry { all = true } end
function steps.fail(role) pcall(host.fail, host, name_of(role), "Named") end
function steps.operate(method, role, options) pcall(host[method], host, name_of(role), options) end

function steps.change(role, changes)
  deploy(function()
    for key, value in pairs(changes) do versions[role][key] = value end
  end)
end

function steps.rename(role)
  deploy(function() versions[role].former, versions[role].name = versions[role].name, versions[role].name .. "x" end)
end

function steps.retire(role)
  local names = { name_of(role), role == "people" and name_of "mirror" or nil }
  for _, name in ipairs(names) do
    for _, option in ipairs { "cancel", "finish" } do pcall(host.rebuild, host, name, { [option] = true }) end
  end
  deploy(function() versions[role] = nil end)
  if not versions.people then versions.mirror = nil end
  for i = versions[role] and 0 or #names, 1, -1 do pcall(host.unsubscribe, host, names[i], { force = true }) end
end

function steps.forget(subject, force)
  return observe(function()
    local report = host:call("subjects.forget", { subject = subject, force = force })
    if refused[subject] ~= false then refused[subject] = report.refused end
    return { [subject] = report }
  end)
end

function steps.resume()
  return observe(function()
    local subjects, reports = {}, {}
    for _, request in ipairs(forget_lines "--export") do
      if request.state ~= "done" then subjects[#subjects + 1] = request.subject:match "=(.*)" end
    end
    for i, report in ipairs(#subjects > 0 and forget_lines "--resume" or {}) do
      if subjects[i] then reports[subjects[i]] = assert(report.remaining and report, json.encode(report)) end
    end
    return reports
  end)
end

--- Does what an entry of a report asks for, except for waiting.
---@param entry table
---@param subject string
local function remedy(entry, subject)
  local columns = entry.reason:match "drop the undeclared columns: (%w+)"
  if columns then
    pcall(host.query, host, ("UPDATE %s SET %s = NULL"):format(entry.table, columns))
  elseif entry.reason:find "drop the table" then
    pcall(host.query, host, "DELETE FROM " .. entry.table)
  elseif entry.reason:find "delete the row" then -- the marker's owner is clear, so the product must erase it
    for _, id in ipairs(entry.ids) do
      local rows = ("FROM %s WHERE %s = ?"):format(entry.table, entry.place == "sagas" and "saga_id" or "id")
      if not json.encode(plain(host:query("SELECT * " .. rows, id))):find("zq" .. subject:sub(3, 3)) then
        host:query("DELETE " .. rows, id)
      end
    end
  elseif entry.reason:find "delete the messages" then
    for _, key in ipairs(entry.ids) do
      host:query("DELETE FROM READ_MODEL_CAPTURE_RECORDS WHERE topic = ? AND read_model_key = ?",
        entry.name:sub(12), key)
    end
  elseif entry.reason:find "side%-by%-side" or entry.place == "kept-tables" then -- changed scripts have stalled it
    pcall(host.rebuild, host, entry.name, { side_by_side = true })
  elseif entry.reason:find "rebuild" then
    pcall(host.rebuild, host, entry.name)
  end
end

--- Ends all work, follows the remedies and resumes the requests, until none is left.
function steps.drain()
  for _ = 1, 8 do
    for _ = 1, 2 do
      for role in pairs(versions) do steps.operate("resume", role) end
      for _, step in ipairs { "retry", "run", "advance", "run", "relay" } do steps[step](180) end
    end
    for role in pairs(versions) do steps.operate("rebuild", role, { finish = true }) end
    steps.run()
    local reports = steps.resume()
    for subject, again in pairs(refused) do
      if again then reports[subject] = steps.forget(subject, false)[subject] end
    end
    if next(reports) == nil then return end
    for subject, report in pairs(reports) do
      for _, entry in ipairs(report.obstacles) do remedy(entry, subject) end
      for _, entry in ipairs(report.remaining) do
        if not entry.advisory then remedy(entry, subject) end
      end
    end
  end
end

local succeeded, reason = xpcall(function()
  steps.run()
  for at, step in ipairs(plan.steps) do
    plan.at = at - 1
    steps[step[1]](unpack(step, 2))
  end
  for _, change in ipairs(spelling.changes(host)) do
    assert(refused[owners[change.aggregate .. change.id]] == false, change.text)
  end
end, debug.traceback)
host:close()
assert(succeeded, reason)
