--- Two types of saga that charge through one unreliable service: which fresh retries need --force, and which replies
--- get a note.
local moontide = require "moontide"
local kit = require "kit"

kit.script [[
local function saga(name)
  return moontide.saga(name) { id = moontide.by "order", starts = { name .. ".Began" }, steps = {
    { name = "pay", to = "out", command = "Charge", timeout = "300d", succeeds = "Charged", pivot = true } } }
end
return { moontide.publisher "out" { to = "stdout:" }, saga "order", saga "upgrade" }]]

local host, sagas, ignored = kit.start(), {}, 0

--- Starts a saga. Its command meets an outage or a rejection, is delivered, or stays in the outbox.
---@param saga_type string
---@param id string
local function start(saga_type, id)
  local args, fate = { type = saga_type, id = id }, kit.pick { "outage", "rejection", "delivery", "nothing" }
  kit.append(id, saga_type .. ".Began", { order = id })
  kit.run()
  if fate == "outage" or fate == "rejection" then host:fail_publisher("out", { outage = fate == "outage" }) end
  if fate ~= "nothing" then kit.same(fate, fate == "delivery" and 1 or 0, #host:relay()) end
  local fresh = { type = saga_type, id = id, fresh = true }
  if fate == "nothing" then
    host:call("sagas.retry", fresh)
    kit.run()
  else
    kit.refused("force", "call", "sagas.retry", fresh)
  end
  host:advance "1h"
  kit.same("the charges that follow", fate == "delivery" and 0 or 1, #host:relay())
  local steps = host:call("sagas.show", args).steps
  sagas[#sagas + 1] = { type = saga_type, id = id, command = steps[#steps].command_id }
end

for n = 1, 4 do
  local id = kit.word("key", "o" .. n)
  for _, saga_type in ipairs(kit.shuffled { "order", "upgrade" }) do start(saga_type, id) end
end

local pruned = kit.maybe(true)
if pruned then host:query "DELETE FROM OUTBOX" end

-- Both sagas of an order read each reply. Without the outbox, they know only the commands of that order.
for _ = 1, 12 do
  local to = kit.pick(sagas)
  local sender = kit.pick { to, to, kit.pick(sagas), { command = moontide.uuid "no command" } }
  kit.append(to.id, "Charged", { order = to.id }, { metadata = { command_id = sender.command } })
  if sender.id ~= to.id then ignored = ignored + (sender.type and not pruned and 1 or 2) end
  if kit.maybe(true, 0.3) then kit.run() end
end
kit.run()

local noted = 0
for _, note in ipairs(host:call("status").note_counts) do
  if note.kind == "reply_ignored" then noted = noted + note.count end
end
kit.same("the ignored replies", ignored, noted)
