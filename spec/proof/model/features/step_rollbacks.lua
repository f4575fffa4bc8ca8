--- A step with nothing to undo is rolled out and back, at a random place among the others, while sagas are active.
-- If it replaces a step, or the old scripts read its reply, the saga type stalls while a saga awaits a missing step.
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
local function start(names)
  local handles = names == OLD and CHANGE == "takes a type"
  kit.script(SCRIPT, { names = table.concat(names, " "),
    on = handles and '{ ["greet.Done"] = function() end }' or "nil" })
  kit.start()
end

start(OLD)
kit.run()

---@param order table
---@return boolean
local function is_suspended(order) return steps == OLD and order.awaits == "greet" end

---@param order table
local function continue(order)
  local names, next_step = order.awaits == "greet" and NEW or steps, 1
  for i, name in ipairs(names) do
    if name == order.awaits then next_step = i + 1 end
  end
  order.awaits, order.times_out = names[next_step], true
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
      if is_suspended(order) then order.passed = true else continue(order) end
    end
  end
end

--- The replies that the old scripts have passed are dead letters once the step is back.
function actions.retry()
  if steps == OLD then return end
  kit.host:retry { consumer = "order" }
  for _, order in ipairs(orders) do
    if order.passed and order.awaits == "greet" then continue(order) end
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
  for _, order in ipairs(orders) do
    if order.times_out then order.awaits = nil end
  end
end

--- The replies that arrive during a stall are applied when the former scripts return.
---@param names string[]
local function stall(names)
  start(names)
  actions.reply()
  local _, why = pcall(kit.run)
  kit.same("the stall", "is no longer declared", tostring(why):match "is no longer declared" or tostring(why))
  start(steps)
end

function actions.deploy()
  local names = steps == OLD and NEW or OLD
  for _, order in ipairs(orders) do
    if CHANGE ~= "adds" and (order.awaits == "greet" or order.awaits == "wave") then return stall(names) end
  end
  steps = names
  start(steps)
  for _, order in ipairs(orders) do
    if is_suspended(order) then order.times_out = false end
  end
end

kit.perform(actions, 6, function()
  local sent, expected, seen = {}, {}, {}
  kit.run()
  for _, message in ipairs(kit.host:relay { failures = true }) do kit.add(sent, message.key, message.type) end
  kit.same("the commands", commands, sent)
  commands = {}
  for _, order in ipairs(orders) do expected[order.id] = order.awaits end
  for _, saga in ipairs(kit.list("sagas.list", "sagas", { state = "active" })) do seen[saga.id] = saga.step end
  kit.same("the awaited steps", expected, seen)
end)
