--- Performs the steps of a plan on a test host, and prints one line of JSON for each observation.
-- Usage: moontide lua driver.lua FOLDER [DATABASE]. With a database, it only observes that one.
local moontide = require "moontide"
local testing = require "moontide.testing"
local spelling = dofile((arg[0]:gsub("[^/]*$", "spelling.lua", 1)))

local folder, existing = arg[1], arg[2]

---@param path string
---@param text string
local function write(path, text)
  local file = assert(io.open(folder .. "/" .. path, "w"))
  assert(file:write(text))
  file:close()
end

local plan = moontide.json.decode(assert(io.open(folder .. "/plan.json")):read "*a")
local database = existing or testing.database()
for _, step in ipairs(plan) do
  -- A database in memory ends with its host.
  local stops = step[1] == "copy" or (step[1] == "deploy" or step[1] == "refuse") and step[3]
  if database == "sqlite::memory:" and stops then
    database = "sqlite:" .. folder .. "/model.db"
    os.remove(folder .. "/model.db")
  end
end
write("database.txt", database)
local host = spelling.install(testing.host { app = folder, database = database })
local errors = moontide.array()
local steps = {}
local live, seconds = false, 0
local counts = host.core.counts and { shared = 0, pipelined = 0, cached = 0 } or {}
local counted = { shared = 0, pipelined = 0 } -- before the last restart

--- Each database needs its own service, because an export does not include the keys of earlier calls.
---@param caller table a test host
local function mock_service(caller)
  local key_of, call_of = {}, {}
  caller:mock_http("https://service.test", function(request)
    local call, key = request.json.delivery .. request.url, request.headers["idempotency-key"]
    key_of[call], call_of[key] = key_of[call] or key, call_of[key] or call
    if key_of[call] ~= key or call_of[key] ~= call then
      errors[#errors + 1] = { consumer = request.json.consumer, reason = "wrong idempotency key for " .. request.url }
    end
    return { json = request.json.value }
  end)
end
mock_service(host)

--- Programs before 0.4.0 can neither run live in the kit nor count.
function steps.live()
  live = host.core.live ~= nil
  if live then host.core:live() end
end

local function count()
  if not host.core.counts then return end
  local shared, pipelined, cached_bytes = host.core:counts()
  counts.shared, counts.pipelined = counted.shared + shared, counted.pipelined + pipelined
  counts.cached = counts.cached + math.min(cached_bytes, 1)
end

function steps.run() host:run { failures = true } end

--- A deadline fires within five seconds after the message that blocked it is resolved.
function steps.settle()
  seconds = seconds + 5
  host:advance(5)
  steps.run()
end

function steps.restart()
  counted = { shared = counts.shared, pipelined = counts.pipelined }
  host:restart()
  if live then steps.live() end
end

--- On a server, a switch waits for the snapshots of other sessions.
---@param name string
function steps.await_switch(name)
  local waiting = "SELECT 1 FROM MOONTIDE_REBUILDS WHERE projection = ? AND phase = 'BUILDING' AND old_snapshots <> ''"
  while host:query(waiting, name)[1] do steps.run() end
end

function steps.redeliver() host:redeliver() end

--- The host's clock moves, but the database's clock cannot, so waiting requests are backdated.
---@param minutes integer
---@param backdate string?
function steps.advance(minutes, backdate)
  seconds = seconds + minutes * 60
  host:advance(minutes * 60)
  if backdate then host:query(backdate) end
end

--- Replaces the host with one that loads the scripts again.
local function start_again()
  counted = { shared = counts.shared, pipelined = counts.pipelined }
  host.core:close() -- host:close() would drop the database
  host = spelling.install(testing.host { app = folder, database = database })
  host:advance(seconds)
  mock_service(host)
  if live then steps.live() end
end

--- A restart on a copy of the database. Older programs and H2 or HSQLDB cannot copy, nor can a side-by-side rebuild.
--- A kept table would be dropped, which the model does not predict.
function steps.copy()
  if host:query("SELECT 1 FROM MOONTIDE_REBUILDS WHERE phase = 'KEPT'")[1] then return steps.restart() end
  local target = database:find "^sqlite" and database .. "-copy" or testing.database()
  os.remove(target:sub(#"sqlite:" + 1))
  host.core:close()
  local pipe = assert(io.popen(("'%s' --database '%s' copy --quiet --to '%s' 2>&1"):format(
    os.getenv "PROGRAM", database, target)))
  local said = pipe:read "*a"
  pipe:close()
  if said:find "never run a host on the source" then
    counts.copied, database, target = (counts.copied or 0) + 1, target, database
    write("database.txt", database)
  else
    assert(said:find "side%-by%-side" or said:find "copy works between" or said:find "unknown subcommand", said)
  end
  if not target:find "^sqlite" then require("moontide.core").drop_scratch(target) end
  start_again()
end

---@param files table<string, string>
---@param restarts boolean
---@param accept boolean whether a projection keeps its data with another key
function steps.deploy(files, restarts, accept)
  -- A start cannot accept a change.
  if restarts and accept then start_again() end
  for path, text in pairs(files) do write(path, text) end
  if restarts and not accept then start_again() else host:reload { accept = accept } end
end

--- Tries to deploy scripts that are refused, and returns to the former ones.
---@param files table<string, string>
---@param restarts boolean
function steps.refuse(files, restarts)
  local former = {}
  for path, text in pairs(files) do
    former[path] = assert(io.open(folder .. "/" .. path)):read "*a"
    write(path, text)
  end
  local deployed, reason = pcall(restarts and start_again or host.reload, host, { accept = true })
  assert(not deployed and tostring(reason):find "rename", reason or "the scripts were not refused")
  for path, text in pairs(former) do write(path, text) end
  if restarts then start_again() end
end

--- Calls a method of the host for a consumer. An error is a result, unless the model allows it.
---@param consumer string
---@param may_fail boolean
---@param method string
---@param ... any
function steps.call(consumer, may_fail, method, ...)
  local succeeded, reason = pcall(host[method], host, ...)
  if not succeeded and not may_fail then errors[#errors + 1] = { consumer = consumer, reason = tostring(reason) } end
end

---@param aggregate string
---@param stream string
---@param event_type string
---@param payload table
---@param metadata table?
function steps.append(aggregate, stream, event_type, payload, metadata)
  host:append(aggregate, stream, { moontide.event(event_type, payload, { metadata = metadata }) })
end

steps.spell = spelling.choose

--- Requests or cancels a job in SQL.
---@param consumer string
---@param sql string
---@param event_type string
---@param ... table the payload, and any options
function steps.request(consumer, sql, event_type, ...)
  local documents = { ... }
  for i, value in ipairs(documents) do documents[i] = spelling.write(value) end
  steps.call(consumer, false, "query", sql, event_type, unpack(documents))
end

--- The trial refuses a SQL projection whose messages all fail.
---@param consumer string
---@param name string
---@param replay_skipped? boolean
function steps.rebuild(consumer, name, replay_skipped)
  local options = { restart = true, in_place = true, replay_skipped = replay_skipped or nil }
  if not pcall(host.rebuild, host, name, options) then
    options.force = true
    steps.call(consumer, false, "rebuild", name, options)
  end
end

---@param consumer string
---@param aggregate string
---@param read integer|false the number of the aggregate type's events that stay read; false skips to the end
function steps.seek(consumer, aggregate, read)
  local events = read
    and host:query("SELECT global_position AS p FROM EVENT_STORE WHERE aggregate_type = ? ORDER BY 1", aggregate)
    or host:query "SELECT max(global_position) AS p FROM EVENT_STORE"
  steps.call(consumer, false, "seek", consumer, read == 0 and 0 or tonumber(events[read or 1].p))
end

--- Returns a row for each call of tools.py.
---@param calls any[][]
---@return table[]
local function run_tools(calls)
  local Tools = dofile(arg[0]:gsub("driver%.lua$", "tools.lua"), nil)
  local tools = setmetatable({
    host = host, folder = folder, counts = counts,
    mock = mock_service,
    report = function(consumer, reason) errors[#errors + 1] = { consumer = consumer, reason = reason } end,
  }, Tools)
  local rows = moontide.array()
  for i, call in ipairs(calls) do
    local _, value = pcall(tools[call[1]], tools, unpack(call, 2))
    rows[i] = { subject = call[1], consumer = call[2], key = call[3], value = value }
  end
  counts.given, counts.exported = 0, nil
  tools:given()
  if not existing and database:find "^sqlite" then
    counts.exported = 0
    tools:exports()
  end
  return rows
end

--- Programs before 0.5.0 list no delivery id.
local function check_job_keys()
  local seen = {}
  for _, filter in ipairs { { limit = 1000 }, { limit = 1000, status = "done" } } do
    for _, job in ipairs(host:call("jobs.list", filter).jobs) do
      local key = job.delivery_id or job.id
      if seen[key] then errors[#errors + 1] = { consumer = job.listener, reason = "two jobs have one key" } end
      seen[key] = true
    end
  end
end

---@param queries table<string, string>
---@param calls any[][]? only in the last observation
function steps.observe(queries, calls)
  count()
  local tables = { errors = errors, counts = { counts } }
  for name, sql in pairs(queries) do tables[name] = moontide.array(host:query(sql)) end
  if calls then
    check_job_keys()
    for _, change in ipairs(spelling.changes(host)) do
      errors[#errors + 1] = { consumer = change.aggregate, reason = change.text }
    end
  end
  tables.tools = calls and run_tools(calls)
  io.stdout:write(moontide.json.encode(tables), "\n")
  errors = moontide.array()
end

local succeeded, reason = xpcall(function()
  for i = existing and #plan or 1, #plan do steps[plan[i][1]](unpack(plan[i], 2)) end
end, debug.traceback)
host:close()
os.remove(folder .. "/database.txt")
assert(succeeded, reason)
