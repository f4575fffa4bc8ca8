--- Orchestrated sagas: what moontide.saga makes of `steps`, checked. The
-- declaration gets steps (a list of tables with name, pivot, retriable, forward,
-- fails and, if it can be undone, back; forward and back have to, command,
-- succeeds, timeout in microseconds and message, a function, or for a call those of
-- declare_calls.lua), on_end, cancels (a
-- list), on_cancel_refused, and the types that are answers among its types.
local calls = require "moontide.declare_calls"
local take = require "moontide.declare_take"

local fail, describe = take.fail, take.describe

local STEP = {
  "name", "to", "command", "message", "succeeds", "fails", "timeout", "compensate", "pivot", "retriable",
  "aggregate", "id", "when", "call", unpack(calls.OPTIONS),
}
local COMPENSATION = {
  "to", "command", "message", "succeeds", "timeout", "aggregate", "id", "call", unpack(calls.OPTIONS),
}

local LOCAL_RETRY = 1000000 -- microseconds before a rejected local command runs again, at least

local steps = {}

local function take_text(d, where, key, value, what)
  if value == nil then
    fail(d, "%s has no %s: %s", where, key, what)
  elseif not take.is_text(value, take.NAME_MAX) then
    fail(d, "%s: %s is %s; it must be UTF-8 text of 1 to %d characters", where, key, take.show(value), take.NAME_MAX)
  end
  return value
end

local function take_boolean(d, where, key, value)
  if value ~= nil and type(value) ~= "boolean" then
    fail(d, "%s: %s is %s; it must be true or omitted", where, key, take.show(value))
  end
  return value == true
end

--- A type, or a list of them.
local function take_types(d, where, key, value)
  if value == nil then
    return {}
  elseif type(value) == "string" then
    value = { value }
  elseif type(value) == "table" and next(value) == nil then
    fail(d, "%s: %s is empty; it must name at least one type", where, key)
  end
  return take.list(d, ("%s: %s"):format(where, key), value)
end

local function take_timeout(d, where, value)
  local timeout = take.duration(d, where .. ": timeout", value)
  if timeout < 1000 then
    fail(d, "%s: timeout is %s; it must be at least a millisecond", where, take.show(value))
  end
  return timeout
end

--- The member that holds the saga's id in a command without a `message` function.
---@param d table
---@param message function?
---@return string?
local function id_member(d, message)
  return message == nil and (d.key_field or "saga_id") or nil
end

--- What a message holds that no function makes: the field that the saga's id
-- is taken from.
local function plain_message(d)
  local field = id_member(d)
  return function(instance)
    return { [field] = instance.id }
  end
end

local function take_message(d, where, spec)
  local message = spec.message
  if message ~= nil and type(message) ~= "function" then
    fail(d, "%s: message is %s; it must be a function", where, take.show(message))
  end
  return message or plain_message(d)
end

--- A command for an aggregate of this application. Its stored message includes the id, which a retry needs.
---@param d table
---@param where string
---@param spec table
---@param forward table the step's command, if this is its compensation; otherwise empty
---@return table
local function take_local(d, where, spec, forward)
  for _, key in ipairs { "to", "succeeds", "fails", "timeout" } do
    if spec[key] ~= nil then
      fail(d, "%s: %s does not apply to an aggregate, which accepts or rejects the command immediately", where, key)
    end
  end
  if spec.id ~= nil and type(spec.id) ~= "function" then
    fail(d, "%s: id is %s; it must be a function(saga) that returns the aggregate's id", where, take.show(spec.id))
  end
  local id_of = spec.id or forward.id or function(instance) return instance.id end
  local args_of = take_message(d, where, spec)
  return {
    aggregate = take_text(d, where, "aggregate", spec.aggregate == nil and forward.aggregate or spec.aggregate),
    command = take_text(d, where, "command", spec.command, "a command of the aggregate"),
    id = id_of,
    id_member = id_member(d, spec.message),
    succeeds = {},
    timeout = LOCAL_RETRY,
    message = function(instance, event, ctx)
      local args = args_of(instance, event, ctx)
      local id = id_of(instance)
      if type(args) ~= "table" then
        fail(d, "%s: message returned %s; it must return the command's arguments as a table", where, describe(args))
      elseif type(id) ~= "string" then
        fail(d, "%s: id returned %s; it must return the aggregate's id as a string", where, describe(id))
      end
      return { id = id, args = args }
    end,
  }
end

--- Returns nil unless the step, or its compensation, has `call`.
---@param d table
---@param where string
---@param spec table
---@param step string
---@param forward table? the step's command, if this is its compensation
---@return table?
local function take_call(d, where, spec, step, forward)
  if spec.call == nil then
    for _, key in ipairs(calls.OPTIONS) do
      if spec[key] ~= nil then fail(d, "%s: %s requires call", where, key) end
    end
    return nil
  end
  local call = calls.take(d, where, spec, step, forward ~= nil)
  if spec.timeout == nil and (not forward or forward.aggregate) then
    fail(d, '%s has a call but no timeout, as in timeout = "10m"', where)
  end
  call.timeout = spec.timeout == nil and forward and forward.timeout or take_timeout(d, where, spec.timeout)
  call.message, call.id_member = take_message(d, where, spec), id_member(d, spec.message)
  return call
end

local function take_forward(d, where, spec)
  local call = take_call(d, where, spec, spec.name)
  if call then
    return call
  elseif spec.aggregate ~= nil then
    return take_local(d, where, spec, {})
  elseif spec.id ~= nil then
    fail(d, "%s: id requires aggregate", where)
  end
  local forward = {
    to = take_text(d, where, "to", spec.to, "the publisher that its command goes to"),
    command = take_text(d, where, "command", spec.command, "the type of the message that it sends"),
    message = take_message(d, where, spec),
    id_member = id_member(d, spec.message),
    succeeds = take_types(d, where, "succeeds", spec.succeeds),
    timeout = 0,
  }
  if #forward.succeeds > 0 then
    if spec.timeout == nil then
      fail(d, '%s awaits a reply but has no timeout, as in timeout = "10m"', where)
    end
    forward.timeout = take_timeout(d, where, spec.timeout)
  elseif spec.timeout ~= nil then
    fail(d, "%s has a timeout but no succeeds: without a reply type, it is done once it is sent", where)
  elseif spec.fails ~= nil then
    fail(d, "%s has fails but no succeeds: add the reply type that reports success", where)
  end
  return forward
end

local function take_back(d, where, spec, forward)
  local compensate = spec.compensate
  where = where .. ": compensate"
  if type(compensate) ~= "table" then
    fail(d, '%s is %s; it must be a table like { command = "payment.Void", succeeds = "payment.Voided" }, or false',
      where, take.show(compensate))
  end
  take.only(d, compensate, COMPENSATION, where .. ": ")
  local call = take_call(d, where, compensate, spec.name, forward)
  if call then
    return call
  elseif forward.call and compensate.aggregate == nil and compensate.to == nil then
    fail(d, "%s needs call, to or aggregate, as in compensate = { call = function(message, ctx) ... end }", where)
  elseif compensate.aggregate ~= nil or forward.aggregate and compensate.to == nil then
    return take_local(d, where, compensate, forward)
  elseif compensate.id ~= nil then
    fail(d, "%s: id requires aggregate", where)
  elseif forward.aggregate and compensate.timeout == nil then
    fail(d, '%s awaits a reply but has no timeout, as in timeout = "10m"', where)
  end
  local back = {
    to = compensate.to == nil and forward.to or take_text(d, where, "to", compensate.to),
    command = take_text(d, where, "command", compensate.command, "the type of the message that undoes the step"),
    message = take_message(d, where, compensate),
    id_member = id_member(d, compensate.message),
    succeeds = take_types(d, where, "succeeds", compensate.succeeds),
    timeout = forward.timeout,
  }
  if #back.succeeds == 0 then
    fail(d, "%s has no succeeds: add the reply type that confirms it", where)
  end
  if compensate.timeout ~= nil then
    back.timeout = take_timeout(d, where, compensate.timeout)
  end
  return back
end

--- Whether the step is undone when the saga fails, which it must say itself.
local function is_compensated(d, where, spec, step)
  if step.pivot or step.retriable then
    if spec.compensate then
      fail(d, "%s is %s and has compensate: nothing is undone once the pivot has succeeded", where,
        step.pivot and "the pivot" or "retriable")
    end
    return false
  elseif spec.compensate == nil then
    fail(d, "%s has no compensate: specify how to undo it, or false if nothing needs undoing", where)
  elseif spec.compensate and #step.forward.succeeds == 0 and step.forward.to then
    fail(d, "%s has compensate but no succeeds: a success reply is needed because the command may arrive after its "
      .. "compensation",
      where)
  end
  return spec.compensate ~= false
end

local function take_step(d, spec, index)
  local where = ("steps[%d]"):format(index)
  if type(spec) ~= "table" then
    fail(d, "%s is %s; it must be a table", where, describe(spec))
  end
  take.only(d, spec, STEP, where .. ": ")
  local step = { name = take_text(d, where, "name", spec.name, "every step needs a unique one") }
  where = ('step "%s"'):format(step.name)
  step.pivot = take_boolean(d, where, "pivot", spec.pivot)
  step.retriable = take_boolean(d, where, "retriable", spec.retriable)
  if spec.when ~= nil and type(spec.when) ~= "function" then
    fail(d, "%s: when is %s; it must be a function(saga) that returns whether the step runs", where,
      take.show(spec.when))
  end
  step.when = spec.when
  step.forward = take_forward(d, where, spec)
  step.fails = take_types(d, where, "fails", spec.fails)
  if is_compensated(d, where, spec, step) then
    step.back = take_back(d, where, spec, step.forward)
  end
  return step
end

--- At most one pivot; what is behind it is retriable, and nothing else is.
local function check_pivot(d, list)
  local pivot
  for _, step in ipairs(list) do
    if step.pivot and pivot then
      fail(d, 'steps "%s" and "%s" are both the pivot; only one step can be the pivot', pivot, step.name)
    elseif step.pivot and step.retriable then
      fail(d, 'step "%s" is the pivot and retriable; the pivot may fail', step.name)
    elseif pivot and not step.retriable then
      fail(d, 'step "%s" is after the pivot "%s" and must be retriable: it can no longer be undone', step.name,
        pivot)
    elseif step.retriable and not pivot then
      fail(d, 'step "%s" is retriable but has no pivot before it; set pivot = true on the point of no return',
        step.name)
    end
    pivot = pivot or step.pivot and step.name
  end
end

--- A type that could answer two commands would be taken for the wrong one.
local function note_answers(d, answers, step, types, what)
  for _, event_type in ipairs(types) do
    local said = ('%s of step "%s"'):format(what, step.name)
    if answers[event_type] then
      fail(d, '"%s" is %s and %s; each reply needs a unique type', event_type, answers[event_type], said)
    elseif d.starts[event_type] then
      fail(d, '"%s" starts the saga and is %s', event_type, said)
    end
    answers[event_type] = said
  end
end

local function find_answers(d, list)
  local answers, names = {}, {}
  for _, step in ipairs(list) do
    if names[step.name] then
      fail(d, 'two steps are called "%s"; every step needs a unique name', step.name)
    end
    names[step.name] = true
    note_answers(d, answers, step, step.forward.succeeds, "succeeds")
    note_answers(d, answers, step, step.fails, "fails")
    if step.back then
      note_answers(d, answers, step, step.back.succeeds, "compensate.succeeds")
    end
  end
  return answers
end

--- Whom the steps publish to, checked when all declarations are there.
local function note_publishers(d, list)
  d.publishes = d.publishes or {}
  for _, step in ipairs(list) do
    for _, message in ipairs { step.forward, step.back } do
      if message.to then
        d.publishes[#d.publishes + 1] = { to = message.to, what = ('step "%s"'):format(step.name) }
      end
    end
  end
end

---@param d table
---@param types string | string[] | nil
---@param answers table<string, string>
---@return string[]
local function take_cancels(d, types, answers)
  if types == nil then
    return {}
  end
  local list = take.list(d, "cancels", type(types) == "string" and { types } or types)
  for _, event_type in ipairs(list) do
    if event_type == "*" then
      fail(d, 'cancels has "*"; name each type that cancels the saga')
    elseif d.starts[event_type] or answers[event_type] then
      fail(d, '"%s" is in cancels and in %s; a cancellation needs its own type', event_type,
        answers[event_type] or "starts")
    end
  end
  return list
end

--- build(d, spec): checks and fills the steps of a saga whose id, starts and
-- handlers are there; `types` gets what answers and what begins it.
function steps.build(d, spec)
  d.on_end = take.a_function(d, spec, "on_end")
  d.on_cancel_refused = take.a_function(d, spec, "on_cancel_refused")
  if spec.steps == nil then
    for _, key in ipairs { "on_end", "cancels", "on_cancel_refused" } do
      if spec[key] ~= nil then
        fail(d, "%s requires steps", key)
      end
    end
    d.steps, d.cancels = {}, {}
    return
  elseif type(spec.steps) ~= "table" or #spec.steps == 0 then
    fail(d, "steps is %s; it must be a list of steps", type(spec.steps) == "table" and "empty" or describe(spec.steps))
  end
  local list, count = {}, 0
  for key in pairs(spec.steps) do
    if type(key) ~= "number" then
      fail(d, "steps must be a plain list; it has the key %s", tostring(key))
    end
    count = count + 1
  end
  for index, step in ipairs(spec.steps) do
    list[index] = take_step(d, step, index)
  end
  if count ~= #list then
    fail(d, "steps must be a plain list; there is nothing at %d", #list + 1)
  end
  check_pivot(d, list)
  note_publishers(d, list)
  d.steps = list
  local wanted = find_answers(d, list)
  d.cancels = take_cancels(d, spec.cancels, wanted)
  for _, event_type in ipairs(d.cancels) do
    wanted[event_type] = true
  end
  for event_type in pairs(d.starts) do
    wanted[event_type] = true
  end
  for _, event_type in ipairs(d.types) do
    wanted[event_type] = true
  end
  d.types = take.sorted_keys(wanted)
end

--- Local steps must name declared aggregates and their commands.
---@param declarations table[]
function steps.check_all(declarations)
  local aggregates = {}
  for _, d in ipairs(declarations) do
    if d.kind == "aggregate" then aggregates[d.name] = d end
  end
  for _, d in ipairs(declarations) do
    for _, step in ipairs(d.kind == "saga" and d.steps or {}) do
      for _, message in ipairs { step.forward, step.back } do
        local found = aggregates[message.aggregate]
        if message.aggregate and not found then
          fail(d, 'step "%s": no aggregate is called "%s"%s', step.name, message.aggregate,
            next(aggregates) and take.hint(message.aggregate, take.sorted_keys(aggregates)) or "")
        elseif found and not take.contains(found.commands, message.command) then
          fail(d, 'step "%s": aggregate "%s" has no command "%s"%s', step.name, found.name, message.command,
            take.hint(message.command, found.commands))
        end
      end
    end
  end
end

return steps
