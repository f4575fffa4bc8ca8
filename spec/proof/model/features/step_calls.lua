--- Sagas that mix calls, publishers and local steps: what may have run, what is compensated, and what is reported.
-- A `message` is a command or compensation of the model. A `debt` is a compensation that a failed saga has yet to
-- send. The manual leaves the order within a step open, and does not say whether an `optional` debt is paid.
local moontide = require "moontide"
local kit = require "kit"

local SCRIPT = [[
local list = { moontide.publisher "out" { to = "stdout:" },
  moontide.aggregate "gate" { apply = { Set = function(state, event) state.open = event.payload.open end },
    commands = { pass = function(state) if not state.open then return moontide.reject "closed" end end } } }
local function call(message, ctx)
  ctx:emit("Noted", { effect = message.serial })
  local answer = ctx:http { url = "https://service.test/", json = message }.json
  if answer.outcome == "rejection" then return moontide.reject(answer.reason) end
  if answer.outcome == "permanent" then error(moontide.permanent(answer.reason)) end
  if answer.outcome == "snooze" then moontide.snooze "1d" end
  return answer.result
end
local function side(kind, name, back)
  local spec = { message = function(saga, event, ctx)
    local results = {}
    for step, result in pairs(saga.results or {}) do results[step] = result end
    saga.state.serial = (saga.state.serial or 0) + 1
    ctx:emit("Noted", { step = name, back = back, call_id = ctx.call_id, results = results, event = event ~= nil })
    return { serial = saga.state.serial, order = saga.id }
  end }
  if kind == "local" then
    spec.aggregate, spec.command, spec.id = "gate", "pass", function() return back and "back" or "forward" end
  elseif kind == "call" then
    spec.call, spec.timeout, spec.retry = call, "1h", { delay = "1d", max_delay = "1d" }
  else
    spec.to, spec.command, spec.timeout, spec.succeeds = "out", "Do", "1h", name .. (back and ".Undone" or ".Done")
    spec.fails = not back and name .. ".Failed" or nil
  end
  return spec
end
for name, shape in pairs(moontide.json.decode '$shapes') do
  local steps = {}
  for i, step in ipairs(shape) do
    steps[i] = side(step.forward, step.name, false)
    steps[i].name, steps[i].pivot, steps[i].retriable = step.name, step.role == "pivot", step.role == "retriable"
    if step.role == "plain" then steps[i].compensate = step.back and side(step.back, step.name, true) or false end
  end
  list[#list + 1] = moontide.saga(name) { id = moontide.by "order", starts = { name .. ".Placed" }, steps = steps,
    cancels = { name .. ".Cancel" }, retry = { attempts = 1000, delay = "1s", max_delay = "1s" },
    on_end = function(_, outcome, ctx) ctx:emit("Noted", { outcome = outcome }) end }
end
return list]]

local KINDS = { "call", "call", "call", "publisher", "publisher", "local" }
local AWAITED = { SENT = true, OVERDUE = true, COMPENSATING = true, STUCK = true }

-- The first two sagas have one kind throughout, so that each history reaches the rules of both.
local shapes = {}
for number, only in ipairs { "call", "publisher", false, false } do
  local steps, plain = {}, only and 1 or math.random(3)
  for i = 1, plain + (only and 1 or math.random(0, 2)) do
    steps[i] = { name = ("s%d%d"):format(number, i), place = i, forward = only or kit.pick(KINDS),
      role = i <= plain and "plain" or i == plain + 1 and "pivot" or "retriable",
      back = i <= plain and (only or kit.maybe(kit.pick(KINDS), 0.9)) or nil }
  end
  shapes["saga" .. number] = steps
end
kit.script(SCRIPT, { shapes = moontide.json.encode(shapes) })

local host, gates, saga, position, requests = kit.start(), {}, nil, 0, {}
local notes = {} -- what the product's functions have noted, and the model has yet to explain

---@param verb string
---@param args table?
---@return table
local function arguments(verb, args)
  args = args or {}
  args.type, args.id = saga.type, saga.id
  return { "sagas." .. verb, args }
end

---@param verb string
local function switch_calls(verb)
  for _, step in ipairs(saga.steps) do
    local name = saga.type .. ":" .. step.name
    if step.forward == "call" then host:call(verb, { listener = name }) end
    if step.back == "call" then host:call(verb, { listener = name .. ":compensation" }) end
  end
end

---@param seconds number
local function run(seconds)
  host:advance(seconds)
  kit.run()
  for _, event in ipairs(kit.events { topic = "event-capture", after = position }) do
    position = event.position
    local note = event.payload
    if note.effect then kit.add(saga, "effects", note.effect) else table.insert(notes, note) end
  end
end

-- The model. Each function takes the notes that its transition causes.

local forward, backward, succeed, fail

---@param message table
---@return boolean
local function may_have_run(message) return message.unanswered > 0 end

---@param message table
local function send(message)
  message.armed, message.rejected = true, false
  if message.kind ~= "local" then return end
  if gates[message.undoes and "back" or "forward"] then succeed(message) else fail(message) end
end

---@param step table
---@param undoes table? the command, for a compensation
local function build(step, undoes)
  local note = table.remove(notes, 1)
  kit.has("the next message", { step = step.name, back = undoes ~= nil, call_id = undoes and undoes.id or false }, note)
  if undoes then
    kit.same("the result that a compensation sees", undoes.result, note.results[step.name])
  else
    kit.same("the results", saga.results, note.results)
  end
  if saga.after_call then kit.same("the event after a call", false, note.event) end
  local message = { step = step, undoes = undoes, kind = undoes and step.back or step.forward, unanswered = 0,
    serial = #saga.messages + 1, state = undoes and "COMPENSATING" or "SENT", wait = saga.wait or {} }
  if not undoes then
    saga.rounds[step] = (saga.rounds[step] or 0) + 1
    message.id = moontide.uuid(("%s/command/%d"):format(step.name, saga.rounds[step]), saga.namespace)
  end
  saga.messages[message.serial], saga.awaited, saga.wait = message, message, message.wait
  send(message)
end

---@param outcome string
local function finish(outcome)
  kit.has("the end", { outcome = outcome }, table.remove(notes, 1))
  saga.ended = true
end

---@param place integer
function forward(place)
  if saga.steps[place] then return build(saga.steps[place]) end
  for _, command in ipairs(saga.messages) do
    if command.kind == "call" and not command.succeeded and may_have_run(command) then
      command.problem = "unknown_call"
    end
  end
  finish "Completed"
end

function backward()
  if saga.awaited then return end
  local chosen, highest = nil, 0
  for i, debt in ipairs(saga.debts) do
    if not debt.optional then highest = math.max(highest, debt.command.step.place) end
    if notes[1] and debt.command.id == notes[1].call_id and not (chosen and debt.optional) then chosen = i end
  end
  local command = chosen and table.remove(saga.debts, chosen).command
  if command and command.step.place >= highest then return build(command.step, command) end
  kit.same({ "the step that is compensated next", kit.collect(notes, "step") }, highest, 0)
  saga.debts = {}
  if not saga.ended then finish "Cancelled" end
end

---@param command table
local function excuse_debts(command)
  for _, debt in ipairs(saga.debts) do debt.optional = debt.optional or debt.command == command end
end

--- Fails the saga. A publisher's command that times out is compensated even if no relay has sent it yet.
---@param timed_out table?
local function abort(timed_out)
  saga.failed, saga.awaited, saga.wait = true, nil, nil
  for _, command in ipairs(saga.messages) do
    if command.step.back and (command.succeeded or may_have_run(command)
        or command == timed_out and command.kind == "publisher") then
      table.insert(saga.debts, { command = command })
    elseif command.step.role == "pivot" and may_have_run(command) and (command.replaced or command.broke) then
      command.problem = "unknown_pivot"
    end
  end
  backward()
end

---@param message table
---@param result any
function succeed(message, result)
  local step = message.step
  message.succeeded, message.answered, message.result = true, true, result
  if message.wait == saga.wait then
    -- The replacement of a command that has won is not sent any more.
    if message ~= saga.awaited and not message.undoes then saga.awaited.armed = false end
    saga.awaited, saga.wait = nil, nil
    if message.undoes then return backward() end
    saga.results[step.name] = result
    return forward(step.place + 1)
  elseif message.undoes then
    return
  elseif not saga.failed then
    message.problem, message.resolved = "second_success", false
  elseif step.role == "pivot" then
    message.problem, message.resolved = "late_pivot", false
  elseif step.back then
    excuse_debts(message)
    table.insert(saga.debts, { command = message })
    backward()
  end
end

---@param message table
function fail(message)
  message.answered = true
  if message.kind == "publisher" then message.unanswered, message.problem = 0, nil end
  if message ~= saga.awaited then return excuse_debts(message) end
  if not message.undoes and message.step.role ~= "retriable" then return abort() end
  message.state = message.undoes and "COMPENSATING" or "OVERDUE"
  if message.kind ~= "publisher" then message.armed, message.rejected = false, true end
end

local function resend()
  if saga.awaited.kind == "publisher" then saga.awaited.unanswered = 1 end
  send(saga.awaited)
end

---@return boolean
local function can_abort() return saga.awaited and not saga.awaited.undoes and saga.awaited.step.role == "plain" end

local function time_out()
  if can_abort() then return abort(saga.awaited) end
  if not saga.awaited then return end
  saga.awaited.state = saga.awaited.undoes and "COMPENSATING" or "OVERDUE"
  resend()
end

--- Checks the service's next request, and returns its answer if that is an outcome.
---@param message table
---@return table?
local function attempt(message)
  local request = table.remove(requests, 1)
  kit.same("the next request", { serial = message.serial, order = saga.id }, request and request.json)
  message.id = message.id or not saga.keys[request.key] and request.key
  kit.same("the idempotency key", message.id, request.key)
  saga.keys[request.key] = true
  local outcome = request.answer.outcome
  kit.action = ("%s (%s)"):format(kit.action, outcome)
  if outcome == "success" or outcome == "rejection" then
    kit.add(saga, "committed", message.serial)
    return request.answer
  end
  message.unanswered, message.broke = message.unanswered + 1, message.broke or outcome ~= "snooze"
end

---@param message table
---@param answer table
local function take(message, answer)
  if answer.outcome == "success" then succeed(message, answer.result) else fail(message) end
end

-- The outside world.

local OUTCOMES = { "success", "success", "success", "rejection", "rejection", "lost", "504", "permanent", "snooze" }
local RESULTS = { kit.member "first", kit.member "second", kit.word("json", "third"), 0, true }

host:mock_http("https://service.test/", function(request)
  local answer = { reason = kit.word("rejection", "r" .. math.random(3)), result = kit.maybe(kit.pick(RESULTS), 0.8),
    outcome = table.remove(saga.outcomes, 1) or kit.pick(OUTCOMES) }
  table.insert(requests, { json = request.json, key = request.headers["idempotency-key"], answer = answer })
  if answer.outcome == "lost" then return { error = "no response" } end
  return { status = tonumber(answer.outcome), json = answer }
end)

--- Runs each job once, also those that are done or no longer awaited.
local function run_jobs()
  host:call("jobs.retry", { status = "pending", all = true })
  if kit.maybe(true, 0.2) then host:call("jobs.retry", { status = "done", all = true }) end
  switch_calls "jobs.resume"
  run(0)
  switch_calls "jobs.pause"
end

---@return table? message
local function runnable()
  return saga.awaited and saga.awaited.kind == "call" and saga.awaited.armed and saga.awaited
end

local function cancel_by_event() kit.append(saga.id, saga.type .. ".Cancel", { order = saga.id }) end

local actions = {}

function actions.work()
  run_jobs()
  saga.after_call = true
  while runnable() do
    local message = saga.awaited
    local answer = attempt(message)
    if not answer then break end
    take(message, answer)
  end
end

--- The saga is paused while the job stores its outcome, so the outcome meets a timeout or a cancellation.
---@param cancels boolean?
local function race(cancels)
  local message = runnable()
  if not message then return end
  host:pause(saga.type)
  if cancels then cancel_by_event() end
  run(1)
  run_jobs()
  local answer = attempt(message)
  if not cancels then run(3601) end
  host:resume(saga.type)
  run(0)
  if not cancels and answer then return take(message, answer) end
  if not cancels then return time_out() end
  if answer and answer.outcome == "success" then message.succeeded, message.result = true, answer.result end
  message.answered = answer ~= nil
  run(1)
  abort(message)
end

function actions.race_timeout() race(false) end

function actions.race_cancel() race(can_abort()) end

function actions.relay()
  local expected, seen = {}, {}
  for _, message in ipairs(saga.messages) do
    if message.kind == "publisher" and message.armed then
      expected[#expected + 1], message.armed, message.unanswered, message.delivered = message.serial, false, 1, true
    end
  end
  for i, sent in ipairs(host:relay { failures = true }) do
    local message = saga.messages[sent.payload.serial]
    message.id, seen[i] = message.id or sent.id, message.serial
    kit.same("the message's id", message.id, sent.id)
  end
  table.sort(seen)
  kit.same("the relayed messages", expected, seen)
end

--- A receiver gives each id one answer, perhaps repeatedly. A retriable command may fail before it succeeds.
function actions.reply()
  if kit.maybe(true, 0.7) then actions.relay() end
  local open = kit.collect(saga.messages, function(item) return item.delivered and not item.armed and item end)
  local unanswered = kit.collect(open, function(item) return not item.answered and item end)
  local message = #open > 0 and kit.pick(#unanswered > 0 and kit.maybe(unanswered, 0.8) or open)
  if not message then return end
  local declined = message.answered and message.step.role ~= "retriable"
  local succeeds = message.succeeded or message.undoes or not declined and kit.maybe(true, 0.6)
  kit.append(saga.id, message.step.name .. (message.undoes and ".Undone" or succeeds and ".Done" or ".Failed"),
    { order = saga.id }, { metadata = { command_id = message.id, causation_id = message.id } })
  run(0)
  if not succeeds then fail(message) elseif not message.succeeded then succeed(message) end
end

function actions.time_out()
  run(3601)
  time_out()
end

function actions.cancel()
  local allowed = can_abort()
  if allowed and kit.maybe(true) then host:call(unpack(arguments "cancel")) else cancel_by_event() end
  run(0)
  if allowed then abort(saga.awaited) end
end

function actions.retry()
  if not saga.awaited then return end
  host:call(unpack(arguments "retry"))
  run(0)
  resend()
end

function actions.fresh()
  local message = saga.awaited
  if not message then return end
  local needs_force = may_have_run(message)
  if needs_force then kit.refused("force", "call", unpack(arguments("retry", { fresh = true }))) end
  local force = needs_force or kit.maybe(true, 0.3)
  host:call(unpack(arguments("retry", { fresh = true, force = force })))
  run(0)
  message.replaced, message.armed = true, false
  if force and message.kind == "publisher" then message.unanswered = 1 end
  build(message.step, message.undoes)
end

function actions.confirm()
  local message = saga.awaited
  if not message then return end
  local own, other = message.undoes and "compensation" or "command", message.undoes and "command" or "compensation"
  local result = message.kind ~= "local" and kit.maybe(kit.member "confirmed") or nil
  local args = { step = message.step.name, payload = result and moontide.json.encode(result) }
  kit.refused(other, "call", unpack(arguments("confirm", { step = args.step, [other] = true })))
  if result and message.undoes and not message.undoes.answered and saga.rounds[message.step] == 1 then
    kit.refused("compensation", "call", unpack(arguments("confirm", args)))
  end
  args[own] = result and message.undoes and true or kit.maybe(true)
  host:call(unpack(arguments("confirm", args)))
  run(0)
  succeed(message, message.kind == "call" and result or nil)
end

--- `jobs delete` keeps an awaited call. A job that SQL has deleted returns with the next resend.
function actions.delete_jobs()
  if kit.maybe(true) then return host:call("jobs.delete", { status = kit.pick { "pending", "done" }, all = true }) end
  host:query "DELETE FROM MOONTIDE_JOBS"
  if runnable() then saga.awaited.armed = false end
end

---@param name string
---@param open boolean
local function set_gate(name, open)
  gates[name] = open
  host:append("gate", name, { moontide.event("Set", { open = open }) })
end

function actions.gate() set_gate(kit.pick { "forward", "back" }, math.random() < 0.7) end

function actions.restart() host:restart() end

function actions.resolve()
  if saga.failed and saga.awaited then return end
  host:call(unpack(arguments("resolve", { note = "settled" })))
  for _, message in ipairs(saga.messages) do message.resolved = message.problem ~= nil end
end

---@param shown table
local function check_problems(shown)
  local expected, seen = {}, {}
  for _, message in ipairs(saga.messages) do
    local undone = message.problem == "second_success" and saga.failed and message.step.back
    -- That problem ends at some time during the compensations.
    if undone and saga.awaited then return end
    if message.problem and not undone and not message.resolved then expected[message.id] = message.problem end
  end
  for _, item in ipairs(shown.problems or {}) do
    if item.resolved_at == moontide.null then seen[item.command_id] = item.problem end
  end
  kit.same("the open problems", expected, seen)
  kit.same("the saga among the unresolved ones", { next(expected) and saga.id },
    kit.collect(host:call("sagas.list", { type = saga.type, state = "unresolved" }).sagas,
      function(item) return item.id == saga.id and item.id end))
end

--- Lets the delay of a rejected message pass, and compares the saga with the model.
local function check()
  kit.same("the unexplained requests", {}, requests)
  saga.after_call = false
  run(2)
  if saga.awaited and saga.awaited.rejected then resend() end
  kit.same("the unexplained notes", {}, notes)
  kit.same("the calls whose effects have committed", saga.committed, saga.effects)
  local awaited, shown = saga.awaited, host:call(unpack(arguments "show"))
  kit.same("the awaited step", { awaited and { awaited.step.name, awaited.state } },
    kit.collect(shown.steps, function(row) return AWAITED[row.state] and { row.step, row.state } end))
  kit.same("whether the saga has ended", saga.ended == true, shown.state == "completed")
  check_problems(shown)
end

-- The actions by the kind of the awaited message. A repeat makes one more likely.
local REPAIRS = { "time_out", "cancel", "retry", "fresh", "fresh", "fresh", "confirm", "restart", "resolve", "reply" }
local CHOICES = {
  call = { "work", "work", "work", "work", "work", "race_timeout", "race_cancel", "delete_jobs", unpack(REPAIRS) },
  publisher = { "reply", "reply", "reply", "reply", "reply", "reply", "relay", "work", unpack(REPAIRS) },
  ["local"] = { "gate", "gate", "gate", "gate", "work", unpack(REPAIRS) },
  none = { "reply", "reply", "resolve" },
}

-- Chance rarely reaches these situations, so the sagas that have only calls begin with them.
local OPENINGS = {
  [4] = { "race_cancel", outcomes = { "success" } },
  [8] = { "work", "fresh", "race_cancel", outcomes = { "lost", "success" } },
  [12] = { "work", "work", outcomes = { "success", "504", "rejection" } },
  [16] = { "work", "fresh", "work", outcomes = { "success", "snooze", "rejection" } },
}

for number = 1, 20 do
  local opening = OPENINGS[number] or {}
  local name = "saga" .. number % 4 + 1
  saga = { type = name, id = kit.word("key", "o" .. number), steps = shapes[name], messages = {}, debts = {},
    results = {}, rounds = {}, keys = {}, outcomes = opening.outcomes or {} }
  kit.action = moontide.json.encode(saga.steps)
  set_gate("forward", math.random() < 0.8)
  set_gate("back", math.random() < 0.7)
  switch_calls "jobs.pause"
  kit.append(saga.id, name .. ".Placed", { order = saga.id })
  run(0)
  saga.namespace = host:call(unpack(arguments "show")).id_namespace
  forward(1)
  check()
  for turn = 1, 200 do
    local kind = saga.awaited and saga.awaited.kind
    local late = kit.collect(saga.messages, function(item) return item.kind == "publisher" and not item.answered end)
    if not kind and (#late == 0 or turn > 12 and kit.maybe(true, 0.3)) then break end
    local action = opening[turn] or turn > 30 and kind and "confirm" or kit.pick(CHOICES[kind or "none"])
    kit.action = kit.action .. " " .. action
    actions[action]()
    check()
  end
  -- Nothing of this saga may reach a service later.
  actions.relay()
  actions.work()
  check()
end
