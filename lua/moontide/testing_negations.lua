--- Warns of negated assertions that pass whatever the handlers do. Its reasons are declarations and stored events.
local json = require("moontide").json
local near = require "moontide.lint_near"
local stored = require "moontide.testing_rows"
local warnings = require "moontide.testing_warnings"

--- By assertion: returns why it cannot fail, and optionally a function that confirms this at the end of the run.
---@type table<string, fun(declared: table, host: table, ...: any): string?, (fun(): boolean)?>
local reasons = {}

---@param list string[]
---@param wanted string
---@return boolean
local function contains(list, wanted)
  for _, item in ipairs(list) do
    if item == wanted then return true end
  end
  return false
end

---@param declared table
---@param host table
---@param event_type string
---@return boolean
local function is_of_streams(declared, host, event_type)
  for _, consumer in pairs(declared.consumers) do
    if contains(consumer.sources, "event-capture") and contains(consumer.types, event_type) then return false end
  end
  for _, aggregate in pairs(declared.aggregates) do
    if contains(aggregate.types, event_type) then return true end
  end
  for _, event in ipairs(stored.pick(stored.events(host, { type = event_type }), "metadata")) do
    if event.metadata and event.metadata.causation_id then return true end
  end
  return false
end

function reasons.emitted(declared, host, event_type)
  if type(event_type) ~= "string" or contains(declared.typed, event_type) then return end
  if is_of_streams(declared, host, event_type) then
    return ("it sees only the events of ctx:emit, and %s is an event of a stream; use assert.appended")
      :format(event_type), function() return not warnings.seen.emitted[event_type] end
  end
end

--- A command can append any type to an undeclared aggregate, so a name in a script's text may be in use.
---@param declared table
---@param host table
---@param name string
---@return boolean
local function is_mentioned(declared, host, name)
  for _, path in ipairs(declared.files) do
    local file = io.open(path:find "^/" and path or host.app .. "/" .. path)
    if not file then return true end
    local text = file:read "*a"
    file:close()
    if text:find('"' .. name .. '"', 1, true) or text:find("'" .. name .. "'", 1, true) then return true end
  end
  return false
end

--- Returns the event types and the aggregate types that are declared or built in, and whether a decision, an inbox or
--- a catch-all `apply` can append others.
---@param declared table
---@return table<string, true> types
---@return table<string, true> aggregates
---@return boolean open
local function known_names(declared)
  local types, aggregates = { ["stream.Closed"] = true, ["subject.Forgotten"] = true }, { ["moontide.subject"] = true }
  local open = declared.decides or #declared.inbox_aggregates > 0
  for name, aggregate in pairs(declared.aggregates) do
    aggregates[name], open = true, open or contains(aggregate.types, "*")
    for _, event_type in ipairs(aggregate.types) do types[event_type] = true end
  end
  for _, consumer in pairs(declared.consumers) do
    for _, event_type in ipairs(consumer.types) do types[event_type] = true end
    for _, name in ipairs(consumer.aggregates) do aggregates[name] = true end
  end
  for _, name in ipairs(declared.inbox_aggregates) do aggregates[name] = true end
  return types, aggregates, open
end

function reasons.appended(declared, host, event_type, filter)
  local types, aggregates, open = known_names(declared)
  local function unknown(what, name, known, seen)
    if type(name) ~= "string" or known[name] or seen[name] then return end
    local meant = near(name, known)
    if open and not meant or is_mentioned(declared, host, name) then return end
    return ("no script names the %s '%s'%s"):format(what, name, meant and ("; did you mean '%s'?"):format(meant) or ""),
      function() return not seen[name] end
  end

  local applied = event_type == nil
  for _, aggregate in pairs(declared.aggregates) do applied = applied or contains(aggregate.types, event_type) end
  if not applied and (contains(declared.typed, event_type)
    or #host:emitted(event_type) > 0 and #stored.events(host, { type = event_type }) == 0) then
    return ("%s is emitted, and belongs to no stream; use assert.emitted"):format(event_type)
  end
  local reason, holds = unknown("event type", event_type, types, warnings.seen.appended)
  if reason then return reason, holds end
  return unknown("aggregate", filter and filter.aggregate, aggregates, warnings.seen.streams)
end

function reasons.published(declared, _, publisher)
  if type(publisher) == "string" and not contains(declared.publishers, publisher) then
    return ("no publisher '%s' is declared"):format(publisher)
  end
end

-- A decision can append to any stream, and so can a command. No declaration names those streams.
function reasons.dispatched(declared, host, name, _, event_type)
  local aggregate = declared.aggregates[name]
  if aggregate and contains(aggregate.commands, event_type) and not contains(aggregate.types, event_type) then
    return ("it takes the type of an event, and '%s' is a command"):format(event_type)
  elseif declared.decides then
    return
  elseif aggregate and event_type ~= nil and not contains(aggregate.types, event_type)
    and not contains(aggregate.types, "*") and event_type ~= "stream.Closed" then
    return ("the aggregate '%s' has no event %s"):format(name, tostring(event_type))
  end
  for _, consumer in pairs(declared.consumers) do
    if aggregate or contains(consumer.aggregates, name) then return end
  end
  for _, event in ipairs(not aggregate and stored.events(host, {}) or {}) do
    if event.aggregate_type == name then return end
  end
  if not aggregate then
    return ("no aggregate '%s' is declared"):format(tostring(name)),
      function() return not warnings.seen.dispatched[name] end
  end
end

-- A consumer that the scripts no longer declare can still have rows.
for _, name in ipairs { "dead_lettered", "retried", "waiting", "skipped", "in_state" } do
  reasons[name] = function(declared, host, consumer)
    if type(consumer) ~= "string" or declared.consumers[consumer] then return end
    if contains(declared.listeners, consumer) then
      return ("'%s' handles jobs or typed events, which are not messages of a topic; use host:jobs()"):format(consumer)
    elseif not stored.call(host, "consumers.show", { consumer = consumer, sample = false }) then
      return ("no consumer '%s' is declared"):format(consumer)
    end
  end
end

function reasons.scheduled_in(declared, _, name, saga)
  local names = declared.consumers[saga.declaration.name].deadlines
  if type(name) == "string" and not contains(names, name) and not name:find "#" then
    return ("the saga declares no deadline '%s'"):format(name)
  end
end

--- Call it when the assertion `name` has passed, if it is negated or has `count = 0`.
---@param name string
---@param subject any a host, a saga or an outcome
---@param ... any the other arguments
return function(name, subject, ...)
  local host = type(subject) == "table" and (subject.declaration and subject.host or subject)
  if not (reasons[name] and host and host.core) then return end
  local arguments = name == "scheduled_in" and { ..., subject } or { ... }
  local good, reason, holds = pcall(function()
    return reasons[name](json.decode(host.core:declared()), host, unpack(arguments, 1, 3))
  end)
  if good and reason then
    warnings.add(warnings.where(), ("this assert.%s can never fail: %s"):format(name, reason), holds)
  end
end
