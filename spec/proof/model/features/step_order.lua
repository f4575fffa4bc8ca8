--- Deployments that reorder and add steps while sagas are active (docs/reference/rules/saga-steps.md#changing-steps).
local kit = require "kit"

local SCRIPT = [[
local steps = {}
for name in ("$order"):gmatch "." do
  steps[#steps + 1] = { name = name, to = "out", command = name, timeout = "30d", succeeds = name .. ".Done",
    compensate = false }
end
return { moontide.publisher "out" { to = "stdout:" },
  moontide.saga "order" { id = moontide.by "order", starts = { "Placed" }, steps = steps } }]]

local names, unused = { "a", "b", "c" }, { "d", "e" }
local order = table.concat(names)
local orders, sagas = { order }, {}
kit.script(SCRIPT, { order = order })
local host = kit.start()

--- Whether the saga lacks an earlier step that once followed its current one.
---@param saga table
---@return boolean
local function would_skip(saga)
  for name in (saga.step and order:match("(.*)" .. saga.step) or ""):gmatch "." do
    for _, former in ipairs(orders) do
      if not saga.sent:find(name) and former:find(saga.step .. ".*" .. name) then return true end
    end
  end
  return false
end

local function check()
  local expected = {}
  for _, saga in ipairs(sagas) do
    if saga.answered and not would_skip(saga) then
      saga.step = order:match((saga.step or "") .. "(.*)"):match("[^ " .. saga.sent .. "]")
      saga.sent, saga.answered, expected[saga.id] = saga.sent .. (saga.step or ""), false, saga.step
    end
  end
  local sent = {}
  host:advance "1h"
  for _, message in ipairs(host:relay { failures = true }) do
    sent[message.key] = (sent[message.key] or "") .. message.type
  end
  kit.same("the commands after " .. table.concat(orders, " "), expected, sent)
end

local function deploy()
  if #unused > 0 and kit.maybe(true) then
    table.insert(names, math.random(#names + 1), table.remove(unused))
  else
    names = kit.shuffled(names)
  end
  order = table.concat(names)
  if order == orders[#orders] then return end
  orders[#orders + 1] = order
  kit.script(SCRIPT, { order = order })
  if #kit.collect(sagas, would_skip) == 0 then return host:reload() end
  kit.refused("would skip", "reload")
  host:reload { accept = true }
end

for number = 1, 8 do
  sagas[number] = { id = kit.word("key", "o" .. number), sent = "", answered = true }
  kit.append(sagas[number].id, "Placed", { order = sagas[number].id })
  check()
  deploy()
  for _, saga in ipairs(sagas) do
    if saga.step and not saga.answered and kit.maybe(true, 0.7) then
      kit.append(saga.id, saga.step .. ".Done", { order = saga.id })
      saga.answered = true
    end
  end
  check()
end
