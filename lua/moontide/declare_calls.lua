--- The `call` of a saga step or of its compensation. A job runs it, so each one gets a deferred listener, which the
-- scripts do not declare.
local listener = require "moontide.declare_listener"
local take = require "moontide.declare_take"

local fail = take.fail

local TYPE = "moontide:call" -- SAGA_ROUND_CALL
local FOREVER = 2 ^ 31 - 1

local calls = {
  --- The options of a deferred listener that a call accepts.
  OPTIONS = { "concurrency", "rate", "throttle", "retry" },
}

---@param saga string
---@param step string
---@param compensation boolean?
---@return string
local function name_of(saga, step, compensation)
  return ("%s:%s%s"):format(saga, step, compensation and ":compensation" or "")
end

--- Checks the members that a call has in place of a publisher's.
---@param d table the saga
---@param where string
---@param spec table
---@param step string
---@param compensation boolean
---@return table message without its `message` function and timeout
function calls.take(d, where, spec, step, compensation)
  local name = name_of(d.name, step, compensation)
  if type(spec.call) ~= "function" then
    fail(d, "%s: call is %s; it must be a function(message, ctx)", where, take.show(spec.call))
  elseif not take.is_text(name, take.NAME_MAX) or name:find "%c" then
    fail(d, "%s: the jobs of a call are named after the saga and the step, in at most %d characters and without "
      .. "control characters; rename the step", where, take.NAME_MAX)
  elseif type(spec.retry) == "table" and spec.retry.attempts ~= nil then
    fail(d, "%s: retry.attempts does not apply to a call, which is retried until its step stops waiting", where)
  end
  for _, key in ipairs { "to", "command", "aggregate", "id", "succeeds", "fails" } do
    if spec[key] ~= nil then
      fail(d, "%s: %s does not apply to a call, which succeeds by returning and fails with moontide.reject", where, key)
    end
  end
  local options = {}
  for _, key in ipairs(calls.OPTIONS) do options[key] = spec[key] end
  return { call = spec.call, listener = name, command = name, succeeds = {}, options = options }
end

---@param saga table
---@param step table
---@param message table
---@return table listener
local function listener_of(saga, step, message)
  local d = { kind = "listener", name = message.listener, file = saga.file, line = saga.line,
    returned_by = saga.returned_by, saga = saga.name, step = step.name, sources = { "event-store" }, fields = {},
    revision = 1, types = { TYPE }, handlers = { [TYPE] = message.call } }
  local spec = { delivery = "deferred" }
  for key, value in pairs(message.options) do spec[key] = value end
  listener.build(d, spec)
  d.retry = {}
  for _, retry in ipairs { saga.retry or {}, take.retry(d, spec.retry) or {} } do
    for key, value in pairs(retry) do d.retry[key] = value end
  end
  d.retry.attempts, d.former = FOREVER, {}
  for i, former in ipairs(saga.renamed_from or {}) do
    d.former[i] = name_of(former, step.name, message == step.back)
  end
  return d
end

--- The listeners of all calls.
---@param declarations table[]
---@return table[]
function calls.listeners(declarations)
  local list, owners = {}, {}
  for _, d in ipairs(declarations) do
    if d.handlers or d.kind == "route" then owners[d.name] = d end
    for _, former in ipairs(d.former or {}) do owners[former] = d end
  end
  for _, d in ipairs(declarations) do
    for _, step in ipairs(d.kind == "saga" and d.steps or {}) do
      for _, message in ipairs { step.forward, step.back } do
        local owner = owners[message.listener]
        if owner then
          fail(d, 'step "%s": its jobs are named "%s", which %s also uses; rename one of them', step.name,
            message.listener, tostring(owner))
        elseif message.call then
          owners[message.listener] = d
          list[#list + 1] = listener_of(d, step, message)
        end
      end
    end
  end
  return list
end

return calls
