--- Folds a projection without a database.
local moontide = require "moontide"
local core = require "moontide.core"
local support = require "moontide.testing_support"

local encode, event_of, flatten = support.encode, support.event_of, support.flatten
local folders, keys_of = support.folders, support.keys_of

-- What `project` gives an event that has none: the same in every fold.
local EVENT_ID = "00000000-0000-7000-8000-%012x"
local EVENT_TIME = "1970-01-01T00:00:00.000000Z"
local CHANGED = "read-model.Changed"

--- Runs the handler of `event.type` on one key's state. `flat` gives it a fresh payload.
---@param declaration table
---@param states table<string, table>
---@param key string
---@param event table
---@param flat table
local function apply(declaration, states, key, event, flat)
  local handler = declaration.handlers[event.type] or declaration.handlers["*"]
  event.payload = support.payload_of(declaration, flat)
  event.metadata = flat.metadata and moontide.json.decode(flat.metadata)
  local state = states[key] or (declaration.initial and declaration.initial(key)) or {}
  local result = handler(state, event, { key = key, attempt = 1, replaying = false })
  if result == moontide.delete then
    states[key] = nil
  else
    states[key] = moontide.json.decode(encode(result == nil and state or result, "state of " .. key))
  end
end

--- Retracts the state of message number `before`, which message number `i` supersedes.
---@param declaration table
---@param states table<string, table>
---@param events table[]
---@param before integer
---@param i integer
local function retract(declaration, states, events, before, i)
  local event, stays = event_of(declaration, events[i], i), {}
  for _, key in ipairs(event.type == CHANGED and keys_of(declaration, event) or {}) do stays[key] = true end
  event.type = "read-model.Retracted"
  for _, key in ipairs(keys_of(declaration, event_of(declaration, events[before], before))) do
    event.leaves = not stays[key]
    apply(declaration, states, key, event, { payload = events[before].payload, metadata = events[i].metadata })
  end
end

--- Whether `aggregates` admits the event. An event without a stream is always admitted.
---@param declaration table
---@param flat table
---@return boolean
local function admits(declaration, flat)
  for _, name in ipairs(declaration.aggregates or {}) do
    if name == flat.aggregate_type then return true end
  end
  return flat.aggregate_type == "" or #(declaration.aggregates or {}) == 0
end

--- Raises if two states have the same value in a unique field after message number `i`.
---@param declaration table
---@param states table<string, table>
---@param event table
---@param i integer
local function check_unique(declaration, states, event, i)
  for _, field in ipairs(declaration.fields or {}) do
    local holders = {}
    for key, state in pairs(field.unique and states or {}) do
      local value = state[field.name]
      if value ~= nil and value ~= moontide.null then
        value = type(value) == "string" and core.canonical(value, field.type, field.precision, field.scale)
          or encode(value, field.name)
        local other = holders[value]
        if other then
          support.raise(("message %d (%s): unique: '%s' and '%s' have the same %s"):format(i, event.type,
            other < key and other or key, other < key and key or other, field.name))
        end
        holders[value] = key
      end
    end
  end
end

-- A declaration made inside the spec has no file of its own to load afresh:
-- its handlers run here, each event and state a copy.
local function fold_here(declaration, events, unique)
  local states, firsts = {}, support.firsts_of(declaration, events)
  local latest = {} -- the number of each read model's latest state
  local lengths = {} -- by stream
  for i, flat in ipairs(events) do
    local handler = admits(declaration, flat) and (declaration.handlers[flat.type] or declaration.handlers["*"])
    local event, stream = event_of(declaration, flat, i), flat.aggregate_type .. "\0" .. flat.aggregate_id
    event.sequence = lengths[stream] or 0
    lengths[stream] = event.sequence + 1
    math.randomseed(i) -- the host seeds it by the message, too
    if declaration.retracts then
      if latest[event.key] then retract(declaration, states, events, latest[event.key], i) end
      latest[event.key] = flat.type == CHANGED and i or nil
    end
    for _, key in ipairs(handler and keys_of(declaration, event, firsts[i]) or {}) do
      apply(declaration, states, key, event, flat)
    end
    if unique then check_unique(declaration, states, event, i) end
  end
  return states
end

local function project_here(declaration, events, unique)
  local first, second = fold_here(declaration, events, unique), fold_here(declaration, events)
  local a, b = encode(moontide.object(first), "states"), encode(moontide.object(second), "states")
  if a ~= b then
    error(("projection '%s' gives a different result when it runs again: %s and %s"):format(declaration.name, a, b), 3)
  end
  return first
end

---@param declaration table
---@param events table[]
---@param sandbox fun(folder: string): table
---@return table<string, table>
local function project(declaration, events, sandbox)
  local app, scripts
  if type(declaration) == "table" and type(declaration.file) == "string" then
    app, scripts = folders(declaration.file)
  end
  if app == nil or type(declaration.handlers) ~= "table" then
    error("project takes a declaration of moontide.projection", 2)
  end
  local list = {}
  for i, event in ipairs(events) do
    local flat = flatten(event, event.aggregate_type or "", event.aggregate_id or event.key or "")
    flat.id = flat.id or EVENT_ID:format(i)
    flat.occurred_at = flat.occurred_at or EVENT_TIME
    list[i] = flat
  end
  if declaration.file:match "_spec%.lua$" then
    return project_here(declaration, list, (sandbox(app).test or {}).unique)
  end
  local first = core.fold(app, scripts, declaration.name, list, sandbox(app))
  local second = core.fold(app, scripts, declaration.name, list, sandbox(app), true)
  if first ~= second then
    error(("projection '%s' gives a different result each time: %s and %s"):format(declaration.name, first, second), 2)
  end
  local states = {}
  for _, model in ipairs(moontide.json.decode(first)) do
    states[model.key] = model.state
  end
  return states
end

return { fold_here = fold_here, project = project }
