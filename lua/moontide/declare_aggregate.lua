--- Aggregates: what moontide.aggregate makes of its table, checked. A
-- declaration of kind aggregate has the fields initial, commands (sorted names),
-- command_functions (name -> function), command_args (name -> fields),
-- types (sorted), handlers (type ->
-- function of `apply`), snapshot_every (0: none), snapshot_version and closes.
local take = require "moontide.declare_take"
local types = require "moontide.types"

local fail, describe = take.fail, take.describe

local KEYS = { "initial", "commands", "apply", "snapshot", "closes" }
local CLOSED = "stream.Closed"
local SNAPSHOT_KEYS = { "every", "version" }

-- A command of the form { args = { ... }, run = function }.
local function take_typed(d, command, spec)
  local key = ('commands["%s"]'):format(command)
  take.only(d, spec, { "args", "run", "internal" }, key .. ": ")
  take.internal(d, command, spec.internal, key .. ".internal")
  if type(spec.run) ~= "function" then
    fail(d, "%s.run is %s; it must be a function", key, describe(spec.run))
  elseif spec.args == nil and spec.internal ~= nil then
    return spec.run
  elseif type(spec.args) ~= "table" or types.is(spec.args) then
    fail(d, "%s.args must be a table of names and types, like { amount = t.integer() }", key)
  end
  d.command_args[command] = take.fields(d, spec.args, key .. ".args")
  return spec.run
end

local function take_commands(d, commands)
  d.command_args = {}
  if commands == nil then
    commands = {}
  elseif type(commands) ~= "table" then
    fail(d, "commands is %s; it must be a table of names and functions", describe(commands))
  end
  local names, functions = take.sorted_keys(commands), {}
  for _, command in ipairs(names) do
    if not take.is_text(command, take.NAME_MAX) then
      fail(d, "commands[%s]: a command's name must be UTF-8 text of 1 to %d "
        .. "characters", tostring(command), take.NAME_MAX)
    elseif type(commands[command]) == "table" then
      functions[command] = take_typed(d, command, commands[command])
    elseif type(commands[command]) ~= "function" then
      fail(d, 'commands["%s"] is %s; a command must be a function', command, describe(commands[command]))
    else
      functions[command] = commands[command]
    end
  end
  return names, functions
end

local function take_snapshot(d, snapshot)
  if snapshot == nil then
    return 0, 1
  elseif type(snapshot) ~= "table" then
    fail(d, "snapshot is %s; it must be a table like { every = 200, version = 1 }", describe(snapshot))
  end
  take.only(d, snapshot, SNAPSHOT_KEYS, "snapshot: ")
  if snapshot.every == nil then
    fail(d, "snapshot.every is missing: set it to the number of events between snapshots")
  end
  local every = take.range(d, "snapshot.every", snapshot.every, 1, take.NUMBER_MAX, true)
  local version = snapshot.version == nil and 1
    or take.range(d, "snapshot.version", snapshot.version, 1, take.NUMBER_MAX, true)
  return every, version
end

local function keep_state() end

---@param d table
---@param closes any
local function take_closes(d, closes)
  if closes ~= nil and type(closes) ~= "boolean" then
    fail(d, "closes is %s; it must be true or false", describe(closes))
  end
  d.closes = closes
  if closes and not d.handlers[CLOSED] then
    d.handlers[CLOSED] = keep_state
    d.types = take.sorted_keys(d.handlers)
  end
end

--- build(d, spec): checks and fills the declaration.
return function(d, spec)
  for _, key in ipairs { "table", "tables", "events" } do
    if spec[key] ~= nil then
      fail(d, '%s is not an aggregate option: set its tables in the configuration, as in schema = { aggregates = { '
        .. '["%s"] = { events = "account_events" } } }', key, d.name)
    end
  end
  take.only(d, spec, KEYS)
  d.source = "event-store"
  d.initial = take.a_function(d, spec, "initial")
  d.commands, d.command_functions = take_commands(d, spec.commands)
  if spec.apply == nil then
    fail(d, 'no apply: apply = { ["some.Type"] = function(state, event) ... end } is missing')
  end
  d.handlers, d.types = take.by_type(d, "apply", spec.apply, "an apply")
  take_closes(d, spec.closes)
  d.snapshot_every, d.snapshot_version = take_snapshot(d, spec.snapshot)
end
