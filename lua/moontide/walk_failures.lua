--- testing.walk_failures: an orchestrated saga through every single point of
-- failure, before receivers that do a command once however often it comes.
--
-- The kit is relay and receivers here: it takes what is staged, answers as the
-- steps say, and lets time pass when nothing else is left to do. A scenario is
-- one walk through the saga, with one thing that goes wrong.
local calls = require "moontide.walk_calls"

local TURNS = 150 -- of one walk; a saga that takes more goes round in circles
local SHOWN = 40 -- lines of what happened
local AT_REST = { SUCCEEDED = true, FAILED = true, TIMED_OUT = true, COMPENSATED = true, SKIPPED = true }

-- ---------------------------------------------------------------- scenarios

local function describe(step, what)
  return ('step "%s" %s'):format(step.name, what)
end

--- What may go wrong with the command of step i.
local function of_command(add, i, step)
  local undone = not step.pivot and not step.retriable
  if #step.forward.succeeds > 0 then
    for _, event_type in ipairs(step.fails) do
      local how = #step.fails > 1 and ("is declined by %s"):format(event_type) or "is declined"
      add(describe(step, how), { step = i, fault = "declined", by = event_type },
        step.retriable and "completed" or "cancelled")
    end
    local silence = undone and "cancelled" or "completed"
    add(describe(step, "times out, its command is lost"), { step = i, fault = "lost" }, silence)
    add(("the worker is killed after the timeout of step %q"):format(step.name),
      { step = i, fault = "lost", killed = true }, silence)
    add(describe(step, "times out, its answer is lost"), { step = i, fault = "silent" }, silence)
    add(describe(step, "is answered late"), { step = i, fault = "late" }, silence)
    if undone then
      add(describe(step, "is done and answered only after the end"), { step = i, fault = "after the end" }, silence)
    end
    add(describe(step, "is answered twice"), { step = i, fault = "twice" }, "completed")
    add(("the worker is killed after the answer to step %q"):format(step.name), { step = i, fault = "killed" },
      "completed")
  end
end

--- The last step whose failure has the others undone, and how it fails.
local function last_failure(steps, skipped, probe)
  for i = #steps, 1, -1 do
    local step = steps[i]
    if step.forward.call and not skipped[step.name] and not step.retriable then
      if probe.rejections[step.name] then return { step = i, fault = "declined", request = probe.requests[i] } end
      if not step.pivot then return { step = i, fault = "idle" } end
    elseif not skipped[step.name] and not step.retriable and #step.forward.succeeds > 0 then
      if #step.fails > 0 then return { step = i, fault = "declined", by = step.fails[1] } end
      if not step.pivot then return { step = i, fault = "lost" } end
    end
  end
end

local BACK = {
  { "lost", "is lost" }, { "silent", "is not answered" }, { "late", "is confirmed late" },
  { "twice", "is confirmed twice" },
}

--- A cancellation that arrives while step i awaits its reply. From the pivot on, the saga must refuse it.
---@param add function
---@param i integer
---@param step table
---@param event_type string
---@param requests integer? of the step's call
local function of_cancellation(add, i, step, event_type, requests)
  if not step.forward.call and #step.forward.succeeds == 0 then return end
  local undone = not step.pivot and not step.retriable
  local function variant(text, cancel, fault)
    cancel.step, cancel.type = i, event_type
    add(("%s arrives during step %q%s"):format(event_type, step.name, text), fault or {},
      undone and "cancelled" or "completed").cancel = cancel
  end
  variant("", {})
  variant(", twice", { twice = true })
  variant(", and the worker is killed", { kill = true })
  if step.forward.call then
    if (requests or 0) > 0 then
      variant(", whose response is lost", {}, { step = i, fault = "silent", request = requests })
    end
    return
  end
  variant(", whose command is lost", {}, { step = i, fault = "lost" })
  if undone then
    variant(", which is done only after the end", {}, { step = i, fault = "after the end" })
    if step.fails[1] then variant(", which is declined", {}, { step = i, fault = "declined", by = step.fails[1] }) end
  end
end

--- `branch` forces the result of one step's `when`, or is empty. `probe` has the skipped steps and the number of each
--- call's requests in the run without failures, and the option `rejections`.
local function scenarios_of(declaration, branch, probe)
  local steps, list, skipped = declaration.steps, {}, probe.skipped
  local function add(name, first, outcome, second)
    list[#list + 1] = { name = name .. (branch.name or ""), outcome = outcome, faults = { first, second },
      branch = branch }
    return list[#list]
  end
  add("nothing fails", {}, "completed").faultless = true
  add("the start comes twice", { fault = "twice" }, "completed")
  add("the worker is killed after the start", { fault = "killed" }, "completed")
  for i, step in ipairs(steps) do
    if step.forward.call and not skipped[step.name] then
      calls.add_scenarios(add, i, step, probe.requests[i] or 0, probe.rejections[step.name] ~= nil)
    elseif not skipped[step.name] then
      of_command(add, i, step)
    end
  end
  local failure = last_failure(steps, skipped, probe)
  for i, step in ipairs(steps) do
    if failure and step.back and not step.back.aggregate and i < failure.step and not skipped[step.name] then
      for _, what in ipairs(step.back.call and calls.BACK or BACK) do
        add(("the compensation of %s %s"):format(describe(step, ""):sub(1, -2), what[2]), failure, "cancelled",
          { step = i, back = true, fault = what[1] })
      end
      add(("the worker is killed after the compensation of step %q"):format(step.name), failure, "cancelled",
        { step = i, back = true, fault = "killed" })
    end
  end
  for _, event_type in ipairs(declaration.cancels or {}) do
    for i, step in ipairs(steps) do
      if not skipped[step.name] then of_cancellation(add, i, step, event_type, probe.requests[i]) end
    end
    add(("%s arrives after the end"):format(event_type), {}, "completed").cancel = { type = event_type }
  end
  return list
end

-- ------------------------------------------------------------------- a walk

local Walk = {}
Walk.__index = Walk

local function REDELIVER(host)
  host:redeliver()
end

local function fail(message, ...)
  error(message:format(...), 0)
end

local function declines(step, event)
  for _, event_type in ipairs(step.fails) do
    if event.type == event_type then return true end
  end
  return false
end

--- The names of the steps whose `when` was false.
local function skipped_in(saga)
  local skipped = {}
  for _, row in ipairs(saga:history()) do skipped[row.step] = row.state == "SKIPPED" end
  return skipped
end

--- A restart of the host forgets the choice, so each turn repeats it.
function Walk:choose()
  local branch = self.scenario.branch
  self.saga.host.core:choose(branch.step and self.declaration.name, branch.step, branch.runs)
end

function Walk:note(text, ...)
  self.trace[#self.trace + 1] = text:format(...)
end

--- The fault that is due for that step (nil: for the start), once.
function Walk:fault(step, back)
  for _, fault in ipairs(self.scenario.faults) do
    if fault.fault and fault.step == step and (fault.back or false) == (back or false) and not self.happened[fault] then
      self.happened[fault] = true
      return fault.fault, fault
    end
  end
end

--- Gives an event to the saga; `kill`: the worker that handles it dies when it
-- has committed, and its memory is gone.
function Walk:give(event, kill)
  local saga = self.saga
  self:choose()
  self:note("%s arrives%s", event.type, kill and ", and the worker is killed after it" or "")
  if saga.given == nil then
    saga:start(event, kill and REDELIVER)
  else
    saga:give(event, kill and REDELIVER)
  end
  if kill then saga:restart() end
end

--- A deadline whose handler fails is no message, so host:run says nothing.
function Walk:check_failed()
  for _, deadline in ipairs(self.saga:deadlines(true)) do
    if deadline.reason then fail("the deadline due at %s failed: %s", deadline.due_at, deadline.reason) end
  end
end

--- Which step and round a message is of; nil: of none, the saga published it.
function Walk:place(message)
  local names = {}
  for i, step in ipairs(self.declaration.steps) do names[step.name] = i end
  for _, row in ipairs(self.saga:history()) do
    if row.command_id == message.id then return names[row.step], false, tonumber(row.round) end
    if row.compensation_id == message.id then return names[row.step], true, tonumber(row.round) end
  end
end

--- What the receiver answers: the event, and whether it has done something.
-- `declined`: the type by which it says no, as the scenario wants it.
function Walk:answer(message, step, back, seen, declined)
  local receiver = self.options.receivers and self.options.receivers[message.publisher]
  local sent = back and step.back or step.forward
  local event_type = declined or sent.succeeds[1]
  if receiver and not declined then
    local event, changed = receiver(message, seen.deliveries)
    if event ~= nil and (type(event) ~= "table" or type(event.type) ~= "string") then
      fail("the receiver '%s' answers %s with a %s; it must return moontide.event(type, payload) and whether it did "
        .. "any work", message.publisher, message.type, type(event))
    end
    if changed == nil then changed = not seen.changed and event ~= nil and not declines(step, event) end
    return event, changed
  end
  local changed = not seen.changed and not declined
  if event_type == nil then return nil, changed end
  local payload = (self.options.replies or {})[event_type]
  if type(payload) == "function" then payload = payload(message) end
  return { type = event_type, payload = payload }, changed
end

local function effect_of(step, back, round)
  return ("%s of step %q in round %d"):format(back and "the compensation" or "the command", step.name, round)
end

--- The receiver gets a message: it does its work, and answers.
function Walk:receive(message, i, back, round, declined)
  local step = self.declaration.steps[i]
  local seen = self.seen[message.id] or { deliveries = 0 }
  self.seen[message.id] = seen
  seen.deliveries = seen.deliveries + 1
  local event, changed = self:answer(message, step, back, seen, declined)
  if changed then
    if seen.changed then
      fail("%s took effect twice: %s %s was delivered again under the same id, and the receiver '%s' did it again; a "
        .. "receiver must deduplicate commands by id", effect_of(step, back, round), message.type, message.id,
        message.publisher)
    end
    seen.changed = true
    self.effects[#self.effects + 1] = { step = i, back = back, round = round, id = message.id }
  end
  if event then
    self.declines = self.declines or not declined and declines(step, event)
    event.metadata = { causation_id = message.id, correlation_id = message.correlation_id }
  end
  return event
end

--- Queues the scenario's cancellation once, at its step (nil: at the end). Returns whether it did.
---@param step? integer
---@return boolean
function Walk:cancel(step)
  local cancel = self.scenario.cancel
  if cancel == nil or cancel.step ~= step or self.happened[cancel] then return false end
  self.happened[cancel] = true
  local payload = (self.options.replies or {})[cancel.type]
  if type(payload) == "function" then payload = payload(table.remove(self.saga:published())) end
  for _ = 1, cancel.twice and 2 or 1 do
    self.queue[#self.queue + 1] = { event = { type = cancel.type, payload = payload }, kill = cancel.kill }
  end
  return true
end

--- A message that is staged reaches its receiver, or what the scenario says.
function Walk:deliver(message)
  local i, back, round = self:place(message)
  if i == nil then return end
  local fault, with = self:fault(i, back)
  self:note("%s goes to %s%s", message.type, message.publisher, fault and " (" .. fault .. ")" or "")
  if not back then self:cancel(i) end
  if fault == "lost" then
    self.kill_at_timeout = with.killed
    return
  end
  if fault == "after the end" then
    self.delayed[#self.delayed + 1] = { at_end = true, message = message, place = { i, back, round } }
    return
  end
  local event = self:receive(message, i, back, round, fault == "declined" and with.by or nil)
  if event == nil or fault == "silent" then return end
  if fault == "late" then
    self.delayed[#self.delayed + 1] = { event = event }
    return
  end
  self.queue[#self.queue + 1] = { event = event, kill = fault == "killed" }
  if fault == "twice" then self.queue[#self.queue + 1] = { event = event } end
end

--- Whether the saga still waits for something by itself.
function Walk:waits()
  for _, row in ipairs(self.saga:history()) do
    if not AT_REST[row.state] then return true end
  end
  return not self.saga:ended()
end

function Walk:why_it_waits()
  for _, row in ipairs(self.saga:history()) do
    if not AT_REST[row.state] then
      local back = row.state == "COMPENSATING" or row.state == "STUCK"
      return ("the saga never ends: %s of step %q was sent %d times without an accepted reply")
        :format(back and "the compensation" or "the command", row.step, back and row.compensation_sends or row.sends)
    end
  end
  return "the saga never ends: no step awaits a reply, and no timeout is set"
end

--- What was delayed comes now: answers, or at the end the messages.
function Walk:release(at_end)
  local kept, any = {}, false
  for _, item in ipairs(self.delayed) do
    if (item.at_end or false) ~= at_end then
      kept[#kept + 1] = item
    elseif item.message then
      any = true
      self:note("%s reaches %s at last", item.message.type, item.message.publisher)
      local event = self:receive(item.message, unpack(item.place))
      if event then self.queue[#self.queue + 1] = { event = event } end
    else
      any = true
      self.queue[#self.queue + 1] = { event = item.event }
    end
  end
  self.delayed = kept
  return any
end

--- Local commands run on the real aggregates, so their effects are taken from the history.
function Walk:note_local()
  local steps, history = self.declaration.steps, nil
  local function note(i, back)
    local sent = steps[i][back and "back" or "forward"]
    if not (sent and sent.aggregate) then return end
    history = history or self.saga:history()
    for _, row in ipairs(history) do
      if row.step == steps[i].name and row.state ~= "SKIPPED" then
        local id = back and row.compensation_id or row.command_id
        local done = row.state == "COMPENSATED" or not back and row.state ~= "FAILED" and row.state ~= "OVERDUE"
        self.declines = self.declines or not back and row.state == "FAILED"
        if done and not self.seen[id] then
          self.seen[id] = {}
          self.effects[#self.effects + 1] = { step = i, back = back, round = tonumber(row.round), id = id }
          self:note("%s accepts %s", sent.aggregate, sent.command)
        end
      end
    end
  end
  for i = 1, #steps do note(i, false) end
  for i = #steps, 1, -1 do note(i, true) end
end

--- One thing that can happen; false: nothing can any more.
function Walk:turn()
  self:choose()
  self:note_local()
  local pending = self.saga:relay()
  if #pending > 0 then
    for _, message in ipairs(pending) do self:deliver(message) end
    return true
  end
  local next_one = table.remove(self.queue, 1)
  if next_one then
    self:give(next_one.event, next_one.kill)
    return true
  end
  if self.calls:turn() then return true end
  if self:waits() then
    if self.saga:next_due() == nil then fail("%s", self:why_it_waits()) end
    local kill = self.kill_at_timeout
    self.kill_at_timeout = nil
    self:note("time passes%s", kill and ", and the worker is killed after the timeout" or "")
    self.saga:advance_to_deadline(kill and REDELIVER)
    if kill then self.saga:restart() end
    self:check_failed()
    self:release(false)
    return true
  end
  return self:release(false) or self:release(true) or self.calls:deliver_late() or self:cancel(nil)
end

-- ------------------------------------------------------------------ verdict

--- Effects of a kind by step: a list of them, with their place among all.
function Walk:effects_of(back)
  local found = {}
  for at, effect in ipairs(self.effects) do
    if effect.back == back then
      found[effect.step] = found[effect.step] or {}
      table.insert(found[effect.step], { at = at, round = effect.round, id = effect.id })
    end
  end
  return found
end

function Walk:check_once()
  local seen = {}
  for _, effect in ipairs(self.effects) do
    local name = effect_of(self.declaration.steps[effect.step], effect.back, effect.round)
    if seen[name] then
      fail("%s took effect twice, under the ids %s and %s", name, seen[name], effect.id)
    end
    seen[name] = effect.id
  end
end

function Walk:check_completed(done, undone)
  local skipped = skipped_in(self.saga)
  for i, step in ipairs(self.declaration.steps) do
    if undone[i] then fail("step %q was undone although the saga completed", step.name) end
    if not done[i] and not skipped[step.name] then
      fail("step %q was never done although the saga completed", step.name)
    end
  end
end

function Walk:check_cancelled(done, undone)
  local last, last_step
  for i = #self.declaration.steps, 1, -1 do
    local step = self.declaration.steps[i]
    local forward, back = done[i], undone[i]
    if forward and not back and step.back then fail("step %q was done and never undone", step.name) end
    if forward and (step.pivot or step.retriable) then fail("the saga was cancelled, but step %q was "
      .. "done", step.name) end
    if back and forward and back[#back].at < forward[#forward].at then
      fail("step %q was done after it was undone, and not undone again", step.name)
    end
    if back then
      if last and back[1].at < last then
        fail("step %q was undone before step %q, which came later", step.name, last_step)
      end
      last, last_step = back[1].at, step.name
    end
  end
end

function Walk:outcome()
  for _, row in ipairs(self.saga:history()) do
    if row.state ~= "SUCCEEDED" and row.state ~= "SKIPPED" then return "cancelled" end
  end
  return "completed"
end

--- A step that fails in every run hides the later steps from all scenarios. A forced branch may be
--- impossible for this start, so it only warns.
function Walk:report_incomplete()
  local text = "the saga did not complete"
  for _, row in ipairs(self.saga:history()) do
    if row.state == "FAILED" then
      text = ("step %q was rejected (%s), so the saga did not complete and no later step is tested"):format(
        row.step, tostring(row.reason))
    end
  end
  if self.options.given and not self.scenario.branch.step then fail("%s; check `given` and `start`", text) end
  if self.scenario.branch.warned then return end
  self.scenario.branch.warned = true
  io.stderr:write(("warning: walk_failures of saga '%s', when %s: %s; if the step needs earlier events, list them in "
    .. "the option `given`\n"):format(self.declaration.name, self.scenario.name, text))
end

function Walk:judge()
  local outcome = self:outcome()
  if outcome ~= self.scenario.outcome and not self.declines then
    fail("the saga was %s, and should be %s", outcome, self.scenario.outcome)
  end
  for _, fault in ipairs(self.scenario.faults) do
    if fault.fault and not self.happened[fault] and not self.declines then
      fail("nothing was sent to step %q, so it could not fail", self.declaration.steps[fault.step].name)
    end
  end
  if self.scenario.faultless and outcome ~= "completed" then self:report_incomplete() end
  self:check_once()
  local done, undone = self:effects_of(false), self:effects_of(true)
  if outcome == "completed" then
    self:check_completed(done, undone)
  else
    self:check_cancelled(done, undone)
  end
  if self.options.check then self.options.check(self.saga, outcome) end
end

function Walk:run()
  self.calls = calls.new(self)
  local start = self:fault(nil)
  self:give(self.options.start, start == "killed")
  if start == "twice" then
    self:note("%s arrives again", self.options.start.type)
    self.saga:duplicate()
  end
  local turns = 0
  while self:turn() do
    turns = turns + 1
    if turns > TURNS then fail("%s", self:why_it_waits()) end
  end
  self:judge()
end

local OPTIONS = { start = true, replies = true, receivers = true, check = true, only = true, rejections = true }

local function check_arguments(declaration, options)
  if type(declaration) ~= "table" or declaration.kind ~= "saga" or #(declaration.steps or {}) == 0 then
    error("walk_failures takes a declaration of moontide.saga with steps", 3)
  elseif type(options) ~= "table" or type(options.start) ~= "table" then
    error("walk_failures takes the event that starts the saga: { start = moontide.event(type, payload) }", 3)
  elseif options.database ~= nil then
    error("walk_failures creates its own databases; DATABASE_URL names the server for them", 3)
  end
  local has_call = {}
  for _, step in ipairs(declaration.steps) do has_call[step.name] = step.forward.call end
  for name, response in pairs(options.rejections or {}) do
    if not has_call[name] or type(response) ~= "table" then
      error(("walk_failures: rejections has %q; it takes an HTTP response for each name of a step with a call, as in "
        .. "{ payment = { status = 402 } }"):format(name), 3)
    end
  end
end

--- Whether each scenario can have a saga of its own in one database: the kit
-- fills in the id where the start leaves it out.
local function ids_are_free(declaration, start)
  local field = declaration.key_field
  return field ~= nil and start.aggregate_id == nil and start.key == nil and start.id == nil
    and (start.payload == nil or start.payload[field] == nil)
end

return function(kit)
  --- One scenario, on a saga that has not begun.
  local function walk(saga, options, scenario, requests)
    local self = setmetatable({
      saga = saga, declaration = saga.declaration, options = options, scenario = scenario, effects = {}, seen = {},
      queue = {}, delayed = {}, happened = {}, trace = {}, requests = requests,
    }, Walk)
    local good, why = pcall(self.run, self)
    if good then return end
    local from = math.max(1, #self.trace - SHOWN + 1)
    return ("walk_failures of saga '%s', when %s: %s\nwhat happened:\n  %s\nto repeat this scenario: only = "
      .. "'%s'"):format(
      self.declaration.name, scenario.name, tostring(why), table.concat(self.trace, "\n  ", from), scenario.name)
  end

  return function(declaration, options)
    check_arguments(declaration, options)
    local settings, names, first = {}, {}, nil
    for key, value in pairs(options) do
      if not OPTIONS[key] then settings[key] = value end
    end
    local why, count = nil, 0
    local function new_probe() return { skipped = {}, requests = {}, rejections = options.rejections or {} } end
    local function try(scenario)
      count = count + 1
      local saga = first and kit.saga(declaration, { host = first.host, id = "S-" .. count })
        or kit.saga(declaration, settings)
      -- A run may use up what the given events provide, so each run then has its own database.
      if first == nil and not options.given and ids_are_free(declaration, options.start) then first = saga end
      local probe = new_probe()
      why = walk(saga, options, scenario, probe.requests)
      probe.skipped = skipped_in(saga)
      if saga ~= first then saga:close() end
      return probe
    end
    local function walk_branch(branch, varies)
      local probe = new_probe()
      if varies or options.given and options.only then probe = try(scenarios_of(declaration, branch, probe)[1]) end
      for _, scenario in ipairs(scenarios_of(declaration, branch, probe)) do
        if why == nil and (options.only == nil or scenario.name:find(options.only, 1, true)) then
          names[#names + 1] = scenario.name
          try(scenario)
        end
      end
      return probe.skipped
    end
    local varies = false -- whether the scenarios depend on a first run
    for _, step in ipairs(declaration.steps) do varies = varies or step.when ~= nil or step.forward.call ~= nil end
    local skipped = walk_branch({}, varies)
    for i, step in ipairs(declaration.steps) do
      if step.when and why == nil then
        local runs = skipped[step.name] == true
        walk_branch({ step = i, runs = runs,
          name = (", and step %q is forced to %s"):format(step.name, runs and "run" or "be skipped") }, true)
        if why and runs then why = why .. "\nif the step lacks data, give a `start` for which its `when` is true" end
      end
    end
    if first then first:close() end
    if why then error(why, 2) end
    if #names == 0 then error(("walk_failures: no scenario name contains %q"):format(options.only), 2) end
    return names
  end
end
