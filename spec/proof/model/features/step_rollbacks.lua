--- A step with nothing to undo is rolled out and back, at a random place among the others, while sagas are active.
-- It may replace another step. If the old scripts read its reply, they are refused while a saga awaits it.
local kit = require "kit"

local SCRIPT = [[
local steps = {}
for name in ("$names"):gmatch "%a+" do
  steps[#steps + 1] = { name = name, to = "out", command = name, succeeds = name .. ".Done", timeout = "1h",
    compensate = false }
end
return { moontide.publisher "out" { to = "stdout:" },
  moontide.saga "order" { id = moontide.by "order", starts = { "Placed" }, steps = steps,
    on = $on } }]]

local OLD, NEW = { "pay", "ship" }, { "pay", "ship" }
local PLACE, CHANGE = math.random(3), kit.pick { "adds", "adds", "replaces", "takes a type" }
table.insert(NEW, PLACE, "greet")
if CHANGE == "replaces" then table.insert(OLD, PLACE, "wave") end
local steps, orders, commands, actions = OLD, {}, {}, {}

---@param names string[]
local function write(names)
  local handles = names == OLD and CHANGE == "takes a type"
  kit.script(SCRIPT, { names = table.concat(names, " "),
    on = handles and '{ ["greet.Done"] = function() end }' or "nil" })
end

---@param names string[]
local function start(names)
  write(names)
  kit.start()
end

start(OLD)
kit.run()

---@param step string?
---@return boolean
local function is_absent(step) return step == (steps == OLD and "greet" or "wave") end

---@param order table
local function continue(order)
  local next_step = is_absent(order.awaits) and PLACE or 1
  for i, name in ipairs(steps) do
    if name == order.awaits then next_step = i + 1 end
  end
  order.awaits, order.overdue = steps[next_step], false
  commands[order.id] = order.awaits and { order.awaits }
end

function actions.place()
  for _ = 1, 4 do
    local order = { id = kit.word("key", "O-" .. #orders) }
    orders[#orders + 1] = order
    kit.append(order.id, "Placed", { order = order.id })
    continue(order)
  end
end

function actions.reply()
  for _, order in ipairs(orders) do
    if order.awaits and kit.maybe(true) then
      kit.append(order.id, order.awaits .. ".Done", { order = order.id })
      if is_absent(order.awaits) then order.passed = order.awaits else continue(order) end
    end
  end
end

--- The replies that the other scripts have passed are dead letters once the step is back.
function actions.retry()
  kit.host:retry { consumer = "order" }
  for _, order in ipairs(orders) do
    if order.letter and not is_absent(order.letter) then
      if order.awaits == order.letter then continue(order) end
      order.letter = nil
    end
  end
end

function actions.confirm()
  for _, order in ipairs(orders) do
    if order.awaits and kit.maybe(true, 0.3) then
      kit.host:call("sagas.confirm", { type = "order", id = order.id, step = order.awaits })
      continue(order)
    end
  end
end

function actions.advance()
  if kit.maybe(true) then return end
  kit.host:advance "2h"
  for _, order in ipairs(orders) do order.overdue = true end
end

---@param names string[]
local function refuse(names)
  local _, why = pcall(start, names)
  kit.same("the refusal", "no longer declared", tostring(why):match "no longer declared" or tostring(why))
  start(steps)
end

--- Only the rollback may suspend a step without `accept`.
function actions.deploy()
  local names, leaves = steps == OLD and NEW or OLD, steps == OLD and "wave" or "greet"
  local suspends = #kit.collect(orders, function(order) return order.awaits == leaves end) > 0
  if suspends and CHANGE == "takes a type" then return refuse(names) end
  steps = names
  if suspends and steps == NEW then
    write(steps)
    kit.refused("no longer declared", "reload")
    kit.host:reload { accept = true }
  else
    start(steps)
  end
  kit.host:advance "1m" -- a held timeout is tried again after a pause
  for _, order in ipairs(orders) do
    if order.passed and not is_absent(order.passed) then order.letter, order.passed = order.passed, nil end
  end
end

kit.perform(actions, 6, function()
  local sent, expected, seen = {}, {}, {}
  kit.run()
  for _, message in ipairs(kit.host:relay { failures = true }) do kit.add(sent, message.key, message.type) end
  kit.same("the commands", commands, sent)
  commands = {}
  for _, order in ipairs(orders) do
    if order.overdue and not order.letter and not is_absent(order.awaits) then order.awaits = nil end
    expected[order.id] = order.awaits
  end
  for _, saga in ipairs(kit.list("sagas.list", "sagas", { state = "active" })) do seen[saga.id] = saga.step end
  kit.same("the awaited steps", expected, seen)
end)
