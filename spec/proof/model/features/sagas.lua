--- Requests, deadlines and restarts of sagas, amid operators' actions, new revisions and moves of their table.
local kit = require "kit"

local SCRIPT = [[
local upcast = {}
for from = 0, $revision - 1 do upcast[from] = function(state) state.revision = state.revision + 1 end end
local function log(saga, entry)
  assert(saga.state.revision == $revision)
  table.insert(saga.state.log, entry)
end
local function due(saga, deadline) log(saga, { deadline.name, deadline.payload }) end
local function saga_type(name, restart)
  return moontide.saga(name) { id = function(event) return event.key end, starts = { "Opened" }, restart = restart,
    revision = $revision, upcast = upcast[0] and upcast,
    initial = function() return { revision = $revision, log = {} } end,
    associations = { label = { value = moontide.by "label", events = { "Scanned" } } },
    on = {
      Opened = function(saga) saga:associate("label", "of " .. saga.id) end,
      Scanned = function(saga) log(saga, "scanned") end,
      Armed = function(saga, e) saga:deadline(e.payload.name, e.payload.at, e.payload) end,
      Asked = function(saga, e)
        saga:request("out", "ask", e.payload, { timeout = e.payload.seconds, reply_to = "in" })
      end,
      Answered = function(saga, e) log(saga, e.metadata.command_id) end,
      Closed = function(saga)
        saga:associate("label", "past " .. saga.id)
        saga:complete()
      end,
    },
    deadlines = { a = due, b = due, ask = due } }
end
return { moontide.publisher "out" { to = "stdout:" }, saga_type("again", true), saga_type "once" }]]

local PART = kit.word("part", "p")
local IDS, TYPES = { "p1" .. PART, "p2" .. PART, "q1" .. kit.word("part", "q") }, { "again", "once" }
local revision, sagas, requests, ignored, serial, actions = 0, {}, {}, {}, 0, {}
kit.script(SCRIPT, { revision = revision })
local host = kit.start { sagas = { keep = "10d" } }

---@param test fun(saga: table): any
---@return table[]
local function find(test)
  return kit.collect(kit.keys(sagas), function(key) return test(sagas[key]) and sagas[key] end)
end

--- Appends an event, and returns the sagas that handle it.
---@param event_type string
---@param payload table
---@param id string?
---@return table[]
local function send(event_type, payload, id)
  id = id or kit.pick(IDS)
  kit.append(id, event_type, payload)
  return find(function(saga) return saga.id == id and saga.state == "active" end)
end

--- A search ignores the case of ASCII letters.
---@param id string
---@param text string?
---@return boolean
local function contains(id, text) return id:lower():find((text or ""):lower(), 1, true) ~= nil end

--- No two deadlines of a saga are due at the same time.
---@return integer seconds
local function delay()
  serial = serial + 1
  return math.random(0, 2) * 3600 + serial * 15
end

function actions.open()
  for _, id in ipairs { unpack(kit.shuffled(IDS), 2) } do
    local position = kit.append(id, "Opened", {}).position
    if sagas["once" .. id] and sagas["once" .. id].state == "completed" then ignored[#ignored + 1] = position end
    for _, name in ipairs(TYPES) do
      if not sagas[name .. id] or name == "again" and sagas[name .. id].state == "completed" then
        sagas[name .. id] = { type = name, id = id, state = "active", begun_at = host:now(), log = {}, deadlines = {},
          past = sagas[name .. id] and { name = "label", released = true, value = "past " .. id } }
      end
    end
  end
end

function actions.scan()
  local id = kit.pick(IDS)
  if #find(function(saga) return saga.id == id and saga.state == "active" end) < #TYPES then return end
  for _, saga in ipairs(send("Scanned", { label = "of " .. id }, id)) do
    table.insert(saga.log, "scanned")
    local owners = host:call("sagas.list", { type = saga.type, association = "label=of " .. id }).sagas
    kit.same("the owner of a value", { id }, kit.collect(owners, "id"))
  end
end

function actions.arm()
  for _ = 1, 4 do
    local payload = { name = kit.pick { "a", "b" }, at = kit.in_minutes(delay() / 60) }
    for _, saga in ipairs(send("Armed", payload)) do saga.deadlines[payload.name] = { payload.at, payload } end
  end
end

function actions.ask()
  for _ = 1, 2 do
    local payload = { seconds = delay() }
    local askers, at = send("Asked", payload), kit.in_minutes(payload.seconds / 60)
    local sent = host:relay()
    table.sort(sent, function(a, b) return a.metadata.saga_type < b.metadata.saga_type end)
    kit.same("the requests", #askers, #sent)
    for i, saga in ipairs(askers) do
      kit.has("a request", { type = "ask", key = saga.id, payload = payload, metadata = { kind = "request",
        saga_type = saga.type, saga_id = saga.id, reply_to = "in", expires_at = at } }, sent[i])
      saga.deadlines["ask#" .. sent[i].id] = { at, { command_id = sent[i].id } }
      requests[#requests + 1] = { id = sent[i].id, saga = saga }
    end
  end
end

--- For a saga of another type, a reply is an ordinary event.
function actions.answer()
  for _ = 1, math.min(3, #requests) do
    local request = requests[math.random(math.max(1, #requests - 4), #requests)]
    kit.append(request.saga.id, "Answered", {}, { metadata = { command_id = request.id } })
    for _, saga in ipairs(find(function(saga) return saga.id == request.saga.id and saga.state == "active" end)) do
      if saga.type ~= request.saga.type or saga.deadlines["ask#" .. request.id] then
        table.insert(saga.log, request.id)
      end
      saga.deadlines["ask#" .. request.id] = nil
    end
  end
end

function actions.close()
  for _, saga in ipairs(send("Closed", {})) do saga.state, saga.deadlines = "completed", {} end
end

function actions.delete()
  local name, id = kit.pick(TYPES), kit.pick(IDS)
  local saga, args = sagas[name .. id], { type = name, id = id }
  if not saga then return kit.refused(id, "call", "sagas.delete", args) end
  if saga.state == "active" then
    kit.refused("force", "call", "sagas.delete", args)
    args.force = true
  end
  for _, dry_run in ipairs { true, false } do
    args.dry_run = dry_run
    kit.has(args, { state = saga.state, deadlines = #kit.keys(saga.deadlines), outbox = 0 },
      host:call("sagas.delete", args))
  end
  sagas[name .. id] = nil
end

function actions.change_deadlines()
  local filter = { type = kit.maybe(kit.pick(TYPES)), name = kit.pick { "a", "b" }, status = kit.maybe "PENDING",
    text = kit.maybe("1" .. PART, 0.3), due_before = kit.maybe(kit.in_minutes(100), 0.3) }
  local expected, seen, verb = {}, {}, kit.pick { "fire", "delete" }
  for key, saga in pairs(sagas) do
    local deadline = saga.deadlines[filter.name]
    if deadline and saga.type == (filter.type or saga.type) and contains(saga.id, filter.text)
      and deadline[1] < (filter.due_before or "9") then
      expected[key] = { deadline[1] }
      saga.deadlines[filter.name] = verb == "fire" and { host:now(), deadline[2] } or nil
    end
  end
  for _, row in ipairs(kit.list("deadlines.list", "deadlines", filter)) do
    kit.add(seen, row.saga_type .. row.saga_id, row.due_at)
  end
  kit.same(filter, expected, seen)
  for _, dry_run in ipairs { true, false } do
    filter.dry_run = dry_run
    kit.same(filter, #kit.keys(expected), host:call("deadlines." .. verb, filter).changed)
  end
end

function actions.advance() host:advance "1h" end

function actions.deploy()
  revision = revision + math.random(0, 1)
  kit.script(SCRIPT, { revision = revision })
  local tables = { again = kit.maybe(kit.pick { "own_a", "own_b" }, 0.7) }
  host = kit.start { sagas = { keep = "10d" }, schema = { sagas = tables } }
end

---@param saga table
local function check_saga(saga)
  local names, seen = kit.keys(saga.deadlines), {}
  table.sort(names, function(a, b) return saga.deadlines[a][1] < saga.deadlines[b][1] end)
  for _, name in ipairs(names) do
    if saga.deadlines[name][1] <= host:now() then
      table.insert(saga.log, { name:match "^%a+", saga.deadlines[name][2] })
      saga.deadlines[name] = nil
    end
  end
  local shown = host:call("sagas.show", { type = saga.type, id = saga.id })
  for _, row in ipairs(shown.deadlines) do seen[row.name] = { row.due_at, row.payload } end
  kit.same({ saga.type, saga.id }, { saga.state, saga.begun_at, saga.log, saga.deadlines },
    { shown.state, shown.begun_at, shown.data.log, seen })
  if saga.state == "completed" then return end
  kit.same("associations", { { name = "label", released = false, value = "of " .. saga.id }, saga.past },
    shown.associations)
end

local function check()
  host:run()
  find(check_saga)
  local filter = { type = kit.maybe(kit.pick(TYPES)), state = kit.maybe(kit.pick { "active", "completed" }),
    text = kit.maybe(IDS[3], 0.2), [kit.pick { "since", "until" }] = kit.maybe(kit.in_minutes(-90)) }
  local function name(saga) return saga.type .. saga.id end
  kit.same(filter, kit.collect(find(function(saga)
    return saga.type == (filter.type or saga.type) and saga.state == (filter.state or saga.state)
      and saga.id == (filter.text or saga.id) and saga.begun_at >= (filter.since or "")
      and saga.begun_at < (filter["until"] or "9")
  end), name), kit.collect(kit.list("sagas.list", "sagas", filter), name))
end

actions.open()
check()
kit.perform(actions, 5, check)
local times, last = table.concat(host:call("status").notes):match "ignored (%d+) start.-position (%d+)"
kit.same("the ignored starts", { #ignored, ignored[#ignored] }, { tonumber(times) or 0, tonumber(last) })
host:advance "11d"
for _, saga in ipairs(find(function(saga) return saga.state == "completed" end)) do
  sagas[saga.type .. saga.id] = nil
end
check()
kit.same("the sagas after sagas.keep", #kit.keys(sagas), host:call("sagas.list").total)
