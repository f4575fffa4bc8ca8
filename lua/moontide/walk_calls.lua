--- The part of testing.walk_failures for steps with `call`. The calls run on the spec's HTTP mocks. Their listeners
--- stay paused, so that the walk decides when each attempt starts and which of its requests fails.
local http = require "moontide.testing_http"
local microseconds = require "moontide.testing_time"

local LOST = { error = "walk_failures has cut the connection" }
local READS = { GET = true, HEAD = true, OPTIONS = true }
local AWAITED = { SENT = "forward", OVERDUE = "forward", COMPENSATING = "back", STUCK = "back" }
-- After these faults, the walk starts no attempt until the step has timed out.
local LASTING = { idle = true, lost = true, silent = true, ["after the end"] = true }

local calls = {}

---@param first string?
---@param second string?
---@return boolean before false if a time is missing
local function is_before(first, second)
  return first ~= nil and second ~= nil and microseconds(first) < microseconds(second)
end

--- Adds the scenarios of a call that makes `requests` requests when nothing fails.
---@param add function
---@param i integer
---@param step table
---@param requests integer
---@param can_reject boolean
function calls.add_scenarios(add, i, step, requests, can_reject)
  local undone, name = not step.pivot and not step.retriable, ('step "%s"'):format(step.name)
  local silence = undone and "cancelled" or "completed"
  if can_reject then
    add(name .. " is rejected", { step = i, fault = "declined", request = requests },
      step.retriable and "completed" or "cancelled")
  end
  add(name .. " times out before its call starts", { step = i, fault = "idle" }, silence)
  for n = 1, requests do
    local function lose(text, fault, outcome, killed)
      add(text:format(name, requests > 1 and " " .. n or ""), { step = i, fault = fault, request = n, killed = killed },
        outcome)
    end
    lose("%s times out, its request%s is lost", "lost", silence)
    lose("%s times out, its response%s is lost", "silent", silence)
    lose("%s times out, its response%s is lost, and the worker is killed", "silent", silence, true)
    lose("%s is retried, its response%s is lost", "twice", "completed")
    if undone then lose("%s times out, its request%s arrives only after the end", "after the end", silence) end
  end
  add("the worker is killed after the call of " .. name, { step = i, fault = "killed" }, "completed")
end

--- The faults of a compensation's first request, with their descriptions.
calls.BACK = { { "lost", "is lost" }, { "silent", "is not answered" }, { "twice", "is retried after a lost response" } }

local Calls = {}
Calls.__index = Calls

---@param walk table
---@return table
function calls.new(walk)
  local host = walk.saga.host
  local self = setmetatable({ walk = walk, host = host, held = {}, unanswered = {}, late = {} }, Calls)
  for _, listener in ipairs(walk.saga.listeners) do
    host.http, host.excused = host.http or http.attach(host.core), host.excused or {}
    host:call("jobs.pause", { listener = listener })
  end
  return self
end

--- Returns the call that the saga awaits, as { id, step, back, round, listener, deadline_at }.
---@return table?
function Calls:awaited()
  for i, step in ipairs(self.walk.declaration.steps) do
    for _, row in ipairs((step.forward.call or step.back and step.back.call) and self.walk.saga:history() or {}) do
      local side = row.step == step.name and AWAITED[row.state]
      if side and step[side].call then
        return { id = side == "back" and row.compensation_id or row.command_id, step = i, back = side == "back",
          round = tonumber(row.round), listener = step[side].listener, deadline_at = row.deadline_at }
      end
    end
  end
end

---@param call table
---@return table? job nil if the call has no unfinished job
function Calls:job_of(call)
  for _, job in ipairs(self.host:jobs { listener = call.listener }) do
    if job.id == call.id then return job end
  end
end

--- Lets the call's job run once, with the fault in one of its requests.
---@param call table
---@param fault table
---@return table[] requests
function Calls:run(call, fault)
  local host, requests = self.host, {}
  local rejection = (self.walk.options.rejections or {})[self.walk.declaration.steps[call.step].name]
  function host.http.intercept(request, respond)
    requests[#requests + 1] = request
    if fault.fault == nil or fault.fault == "killed" or #requests ~= (fault.request or 1) then return respond() end
    if fault.fault == "declined" then return rejection end
    if fault.fault == "after the end" then
      self.late[#self.late + 1] = respond
    elseif fault.fault ~= "lost" then
      local response = respond()
      if not response.error and (response.status or 200) < 300 and not READS[request.method] then
        self.unanswered[call.id] = request
      end
    end
    return LOST
  end
  host.excused[call.id] = true
  host:call("jobs.resume", { listener = call.listener })
  host:advance(0)
  if fault.fault == "killed" then host:redeliver() end
  self.walk.saga:run()
  host:call("jobs.pause", { listener = call.listener })
  host:advance(0)
  host.http.intercept = nil
  return requests
end

--- A service can only recognize the repeat of a request by its key.
---@param lost table
---@param requests table[]
---@return string? key another key, if the lost request was repeated only under that one
local function other_key(lost, requests)
  local other
  for _, request in ipairs(requests) do
    local key = request.headers["idempotency-key"]
    if key == lost.headers["idempotency-key"] then return nil end
    if request.method == lost.method and request.url == lost.url then other = key end
  end
  return other
end

--- Runs one attempt, and records its effect.
---@param call table
---@param fault table
---@param before table the job
function Calls:attempt(call, fault, before)
  local walk, lost = self.walk, self.unanswered[call.id]
  local requests, job = self:run(call, fault), self:job_of(call)
  local subject = ("the %s of step %q"):format(call.back and "compensation" or "call",
    walk.declaration.steps[call.step].name)
  if #requests == 0 and job and job.attempts == before.attempts and job.next_attempt_at == before.next_attempt_at then
    self.pause = (self.pause or 0.005) * 2 -- The listener's `rate` holds the job back.
    return self.host:advance(self.pause)
  end
  walk.happened[fault], self.pause = true, nil
  walk:note("%s runs%s", subject, fault.fault and " (" .. fault.fault .. ")" or "")
  local key = lost and other_key(lost, requests)
  if key then
    error(("%s took effect twice: its retry of %s %s has the Idempotency-Key %s instead of %s"):format(subject,
      lost.method, lost.url, key, tostring(lost.headers["idempotency-key"])), 0)
  elseif job and job.attempts > before.attempts and (fault.fault == nil or fault.fault == "killed") then
    error(("%s failed: %s"):format(subject, tostring(job.last_error)), 0)
  end
  local succeeded = false
  for _, row in ipairs(walk.saga:history()) do
    if call.back and row.compensation_id == call.id then succeeded = row.state == "COMPENSATED" end
    if not call.back and row.command_id == call.id then succeeded = row.state == "SUCCEEDED" or row.compensation_id end
  end
  if fault.fault == "declined" and (job or succeeded) then
    error(("%s did not return moontide.reject for its response in `rejections`"):format(subject), 0)
  end
  walk.declines = walk.declines or fault.fault ~= "declined" and not (job or succeeded or call.back)
  if not call.back and not job then walk.requests[call.step] = #requests end
  -- Further requests after a lost response may have undone it.
  local acted = succeeded or self.unanswered[call.id] and self.unanswered[call.id] == requests[#requests]
  if acted and not walk.seen[call.id] then
    walk.seen[call.id] = {}
    walk.effects[#walk.effects + 1] = { step = call.step, back = call.back, round = call.round, id = call.id }
  end
  if fault.fault == "killed" then walk.saga:restart() end
  if fault.fault == "twice" and job and not is_before(job.next_attempt_at, call.deadline_at) then
    self.host:call("jobs.retry", { id = job.id, status = "pending" })
  end
end

--- Does the next thing that can happen to the awaited call. Returns false if only the saga's deadline can follow.
---@return boolean
function Calls:turn()
  local walk, call = self.walk, self:awaited()
  if not call then return false end
  local job = self:job_of(call)
  if not job or is_before(self.host:now(), self.held[call.id]) then return false end
  if is_before(self.host:now(), job.next_attempt_at) then
    if not is_before(job.next_attempt_at, walk.saga:next_due()) then return false end
    self.host:advance_to(job.next_attempt_at)
  end
  local fault = select(2, walk:fault(call.step, call.back)) or {}
  if not fault.fault and not call.back and walk:cancel(call.step) then return true end
  if fault.fault ~= "idle" then
    walk.happened[fault] = nil -- until the attempt has started
    self:attempt(call, fault, job)
  end
  if walk.happened[fault] and LASTING[fault.fault] then
    self.held[call.id], walk.kill_at_timeout = call.deadline_at, fault.killed
    if not call.back then walk:cancel(call.step) end
  end
  return true
end

--- Passes the delayed requests to the mocks. Only the walk's `check` can judge their effect.
---@return boolean any
function Calls:deliver_late()
  local respond = table.remove(self.late, 1)
  if respond then
    self.walk:note "the delayed request arrives"
    respond()
  end
  return respond ~= nil
end

return calls
