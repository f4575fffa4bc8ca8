--- testing.given: given some events, when a command comes, then what.
--
--   testing.given(account, { moontide.event("account.Opened") })
--     :when("withdraw", { amount = 5 }):rejects("insufficient funds", { missing = 5 })
local compare = require "moontide.testing_compare"
local event_types = require("moontide.declare_strict").event_types
local flat_tables = require "moontide.flat_tables"
local strict = require "moontide.testing_strict"
local check_words = require("moontide.testing_support").check_words

local difference, plain, show = compare.difference, compare.plain, compare.show

local ID = "A-1"

--- A state as text. A host never stores the state, so it need not be JSON.
---@param kit table
---@param state table
---@return string json
---@return boolean is_flat
local function encode_state(kit, state)
  local is_json, text = pcall(kit.encode, state)
  return is_json and text or kit.encode(flat_tables.flatten(state)), not is_json
end

---@param kit table
---@param state table
---@return table
local function copy_state(kit, state)
  local text, is_flat = encode_state(kit, state)
  return is_flat and flat_tables.restore(kit.decode(text)) or kit.decode(text)
end

local Given, Outcome = {}, {}
Given.__index, Outcome.__index = Given, Outcome

local function describe(self)
  if self.outcome == "rejected" then
    return ("rejects with %q%s"):format(self.reason,
      self.details ~= nil and " " .. show(self.details) or "")
  end
  local list = {}
  for i, event in ipairs(self.events) do
    list[i] = event.type .. " " .. show(event.payload)
  end
  for _, event in ipairs(self.typed) do
    list[#list + 1] = "the typed event " .. event.type .. " " .. show(event.payload)
  end
  return #list == 0 and "accepts without an event" or "emits " .. table.concat(list, ", ")
end

local function fail(self, message, ...)
  error(("'%s' %s; %s"):format(self.command, describe(self), message:format(...)), 3)
end

--- rejects(reason[, details]): the command is rejected so.
function Outcome:rejects(reason, details)
  if self.outcome ~= "rejected" or self.reason ~= reason then
    fail(self, "expected it to reject with %q", reason)
  end
  if details ~= nil then
    local wrong = difference(self.details, plain(details), "details")
    if wrong then fail(self, "expected %s", wrong) end
  end
  return self
end

--- accepts(): the command is accepted, whatever it emits.
function Outcome:accepts()
  if self.outcome ~= "accepted" then fail(self, "expected it to accept") end
  return self
end

--- emits(...): the command is accepted with exactly these events, by type and
-- payload; what else an expected event names is compared too.
function Outcome:emits(...)
  local expected = { ... }
  if self.outcome ~= "accepted" then fail(self, "expected it to accept") end
  if #expected ~= #self.events then
    fail(self, "expected %d events%s", #expected, self.typed[1] and "; check typed events with emits_typed" or "")
  end
  for i, event in ipairs(expected) do
    if type(event) ~= "table" or type(event.type) ~= "string" then
      error("emits takes events created by moontide.event(type, payload)", 2)
    end
    for key, value in pairs(event) do
      local wrong = difference(self.events[i][key], plain(value), key)
      if wrong then fail(self, "expected event %d with %s", i, wrong) end
    end
  end
  return self
end

--- An option of a typed event in the form that an outcome has: a delay in seconds, and a time in UTC.
---@param kit table
---@param name string
---@param value any
---@return any
local function option_of(kit, name, value)
  if type(value) ~= "string" then return plain(value) end
  if name == "after" and kit.core.duration(value) then return kit.core.duration(value) / 1e6 end
  return (name == "at" or name == "occurred_at") and kit.core.canonical(value, "timestamp") or value
end

--- Like `emits`, for the typed events.
---@param ... table
---@return table
function Outcome:emits_typed(...)
  local expected = { ... }
  if self.outcome ~= "accepted" then fail(self, "expected it to accept") end
  if #expected ~= #self.typed then fail(self, "expected %d typed events", #expected) end
  for i, event in ipairs(expected) do
    if type(event) ~= "table" or type(event.type) ~= "string" then
      error("emits_typed takes events created by moontide.event(type, payload)", 2)
    end
    for key, value in pairs(event) do
      local wrong = difference(self.typed[i][key], option_of(self.kit, key, value), key)
      if wrong then fail(self, "expected typed event %d with %s", i, wrong) end
    end
  end
  return self
end

--- emits_nothing(): the command is accepted without an event.
function Outcome:emits_nothing()
  if self.outcome ~= "accepted" or #self.events + #self.typed > 0 then
    fail(self, "expected it to accept without an event")
  end
  return self
end

--- leaves(state): the state after the events it emitted.
function Outcome:leaves(state)
  local is_json, expected = pcall(plain, state)
  local wrong = difference(self.state, is_json and expected or state and copy_state(self.kit, state), "state")
  if wrong then fail(self, "expected %s", wrong) end
  return self
end

--- Whether an event that a command returned changes the state of its aggregate.
---@param d table
---@param id string
---@param event table
---@return boolean
local function is_own(d, id, event)
  return d.by_tags or (event.aggregate_type or d.name) == d.name and (event.aggregate_id or id) == id
end

---@param event table
---@param now? string
---@return table
local function at_time(event, now)
  local copy = { occurred_at = now }
  for key, value in pairs(event) do copy[key] = value end
  return copy
end

--- when(command[, args[, options]]): another command, after those events.
function Outcome:when(command, args, options)
  local events = {}
  for i, event in ipairs(self.given.events) do events[i] = at_time(event, self.given.now or self.now) end
  for _, event in ipairs(self.events) do
    if is_own(self.given.aggregate, self.given.id, event) then events[#events + 1] = at_time(event, self.now) end
  end
  return Given.when(setmetatable({ kit = self.kit, aggregate = self.given.aggregate, id = self.given.id,
    events = events, now = self.now }, Given), command, args, options)
end

--- Another spec may have declared a typed event with the name of an event that this aggregate applies or sends.
---@param d table
---@param id string
---@param event table
---@return boolean
local function is_typed(d, id, event)
  return (event_types[event.type] or {}).typed and not d.handlers[event.type] and is_own(d, id, event)
end

---@param kit table
---@param id string
---@param event table
---@return table
local function typed_of(kit, id, event)
  local typed = { key = id, metadata = {}, after = 0, replace = false, priority = 0 }
  for name, value in pairs(event) do typed[name] = option_of(kit, name, value) end
  return typed
end

-- What the host would make of it, for a declaration that a spec has made.
local function decide_here(kit, d, asked)
  local state = d.initial and d.initial(asked.id) or {}
  local function apply(list, from)
    for i, flat in ipairs(list) do
      local fold = d.handlers[flat.type] or d.handlers["*"]
      if not fold then error(('aggregate "%s" has no apply for "%s"'):format(d.name, flat.type), 0) end
      state = fold(state, kit.event_of(d, flat, from + i)) or state
    end
  end
  apply(asked.events, 0)
  local before = encode_state(kit, state)
  local metadata = asked.metadata and kit.decode(asked.metadata) or {}
  local args = strict.arguments(kit.folders(d.file) or ".", d.command_args[asked.command], kit.decode(asked.args))
  local result = d.command_functions[asked.command](state, args, {
    metadata = metadata, command_id = "00000000-0000-7000-8000-000000000000",
    now = function() return asked.now or "1970-01-01T00:00:00.000000Z" end,
    log = setmetatable({}, { __index = function() return function() end end }),
  })
  if encode_state(kit, state) ~= before then
    error(("command '%s' changes the state; only apply may do that"):format(asked.command), 0)
  end
  if type(result) == "table" and getmetatable(result) == "moontide.reject" then
    return { outcome = "rejected", reason = result[1], details = plain(result[2]), events = {}, typed = {},
      state = state }
  end
  if type(result) == "table" and result.type then result = { result } end
  local events, typed, flat = {}, {}, {}
  for _, event in ipairs(result or {}) do
    if is_typed(d, asked.id, event) then
      typed[#typed + 1] = typed_of(kit, asked.id, event)
    elseif getmetatable(event) == "moontide.job" then
      error(('"%s" has options of jobs, so it must be declared with store = "typed"'):format(event.type), 0)
    else
      events[#events + 1] = { type = event.type, payload = plain(event.payload), metadata = plain(event.metadata) or {},
        aggregate_type = event.aggregate_type, aggregate_id = event.aggregate_id }
      if is_own(d, asked.id, event) then flat[#flat + 1] = kit.flatten(at_time(event, asked.now), d.name, asked.id) end
    end
  end
  apply(flat, #asked.events)
  return { outcome = "accepted", events = events, typed = typed, state = copy_state(kit, state) }
end

local function decide(kit, d, asked)
  if d.file:match "_spec%.lua$" then return decide_here(kit, d, asked) end
  local app, scripts = kit.folders(d.file)
  local result = kit.decode(kit.core.decide(app, scripts, asked, nil, kit.sandbox(app)))
  if result.flat_state then result.state, result.flat_state = flat_tables.restore(result.flat_state), nil end
  return result
end

--- when(command[, args[, { metadata, now }]]): what the command makes of the events.
function Given:when(command, args, options)
  local kit, d = self.kit, self.aggregate
  if d.by_tags and command ~= d.name then -- a decision's name is optional
    args, options = command, args
  end
  if d.by_tags then
    command = d.name
  elseif not d.command_functions[command] then
    error(("aggregate '%s' has no command '%s'"):format(d.name, tostring(command)), 2)
  end
  check_words(options or {}, { "metadata", "now" }, "when")
  local now = options and options.now or self.now
  local asked = {
    now = now ~= nil and (kit.core.canonical(tostring(now), "timestamp")
      or error(('now is "%s"; it must be an RFC 3339 time'):format(tostring(now)), 2)) or nil,
    aggregate = d.name, id = self.id, command = command, events = {}, decision = d.by_tags and d.name or nil,
    args = kit.encode(args == nil and kit.object() or args),
    metadata = options and options.metadata and kit.encode(options.metadata) or nil,
  }
  for i, event in ipairs(self.events) do
    asked.events[i] = kit.flatten(event, d.name, self.id)
    asked.events[i].occurred_at = event.occurred_at or self.now or now
  end
  local good, result = pcall(decide, kit, d, asked)
  if not good then error(result, 2) end
  result.kit, result.given, result.command, result.now = kit, self, command, now
  return setmetatable(result, Outcome)
end

return function(kit)
  return function(aggregate, events, options)
    if type(aggregate) ~= "table" or aggregate.kind ~= "aggregate" and aggregate.kind ~= "decision" then
      error("given takes a declaration of moontide.aggregate or moontide.decision", 2)
    elseif aggregate.by_tags and aggregate.file:match "_spec%.lua$" then
      error("given needs the decision's event types; declare the decision in the scripts folder", 2)
    end
    options = type(options) == "table" and options or { id = options }
    check_words(options, { "id", "now" }, "given")
    return setmetatable({ kit = kit, aggregate = aggregate, events = events or {}, id = options.id or ID,
      now = options.now }, Given)
  end
end
