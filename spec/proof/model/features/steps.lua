--- The messages of a saga with steps: their ids, resends and rounds, and the replies that name them.
local moontide = require "moontide"
local kit = require "kit"

local SECONDS, WORDS = unpack(kit.pick { { 3600, "60 min" }, { 3599, "3599 s" } })
local SCRIPT = [[
return { moontide.publisher "out" { to = "stdout:" },
  moontide.saga "order" { id = moontide.by "order", starts = { "Placed" }, restart = true,
    retry = { attempts = 2, delay = "1s", max_delay = "1s" },
    steps = {
      { name = "pay", to = "out", command = "Pay", timeout = $seconds, succeeds = "Paid", fails = "Declined",
        compensate = { command = "Void", succeeds = "Voided" } },
      { name = "ship", to = "out", command = "Ship", timeout = $seconds, succeeds = "Shipped", fails = "Lost",
        pivot = true },
    } } }]]

local STEP = { Pay = "pay", Void = "pay", Ship = "ship" }
kit.script(SCRIPT, { seconds = SECONDS })
local host, outcomes, used, order = kit.start(), {}, {}, nil

---@return table
local function show() return host:call("sagas.show", { type = "order", id = order.id }) end

---@param event_type string
---@param command_id string?
local function give(event_type, command_id)
  local chain = command_id == nil and order.chain or kit.maybe(order.chain) -- a reply need not echo it
  local metadata = kit.member(event_type)
  metadata.command_id, metadata.causation_id, metadata.correlation_id = command_id, kit.maybe(command_id), chain
  kit.append(order.id, event_type, { order = order.id }, { metadata = metadata })
end

--- Returns the row of a step's round in the history, after setting these members.
---@param command string
---@param round integer
---@param members table
---@return table
local function set(command, round, members)
  local key = STEP[command] .. round
  order.rows[key] = order.rows[key] or {}
  for name, value in pairs(members) do order.rows[key][name] = value end
  return order.rows[key]
end

local function check_history()
  local rows = show().steps
  kit.same("the number of steps", #kit.keys(order.rows), #rows)
  for _, row in ipairs(rows) do kit.has({ row.step, row.round }, order.rows[row.step .. row.round], row) end
end

---@param command string
---@param round integer
---@param resend integer
---@param state string
local function expect(command, round, resend, state)
  local sent = host:relay()
  kit.same("the messages", { command }, kit.collect(sent, "type"))
  local id, kind = order.ids[command .. round] or sent[1].id, command == "Void" and "compensation" or "command"
  kit.same("only a resend repeats an id", resend > 0, used[id] == true)
  kit.same("the id before its mark",
    moontide.uuid(("%s/%s/%d"):format(STEP[command], kind, round), show().id_namespace):sub(1, 21), id:sub(1, 21))
  order.ids[command .. round], used[id] = id, true
  kit.has(command, { id = id, key = order.id, payload = { order = order.id }, resend = resend,
    correlation_id = order.chain }, sent[1])
  kit.has(command, { kind = kind, round = round, step = STEP[command], saga_id = order.id, saga_type = "order" },
    sent[1].metadata)
  local prefix = command == "Void" and "compensation_" or ""
  set(command, round, { state = state, [kind .. "_id"] = id, [prefix .. "sends"] = resend + 1,
    [prefix .. "sent_at"] = resend == 0 and host:now() or nil,
      deadline_at = moontide.date.add(host:now(), SECONDS, "second") })
  check_history()
  kit.has("the current step", { step = STEP[command], step_state = state }, show())
  for _, filter in ipairs { "stuck", "overdue" } do
    kit.same(filter, { state:lower() == filter and order.id or nil },
      kit.collect(host:call("sagas.list", { state = filter }).sagas, "id"))
  end
end

---@param verb string
---@param command string
---@param round integer
local function operate(verb, command, round)
  if kit.maybe(true) then host:query "DELETE FROM SAGA_DEADLINES" end
  kit.refused(STEP[command], "call", "sagas.confirm",
    { type = "order", id = order.id, step = command == "Ship" and "pay" or "ship" })
  kit.has(verb, { step = STEP[command], round = round, compensation = command == "Void" },
    host:call("sagas." .. verb, { type = "order", id = order.id, step = verb == "confirm" and STEP[command] or nil }))
end

---@param command string
---@param round integer
---@param reply string
---@param state string
local function answer(command, round, reply, state)
  give(reply, moontide.uuid "another command")
  kit.same("the effect of a foreign reply", {}, host:relay())
  check_history()
  host:advance "1m"
  if state ~= "FAILED" and kit.maybe(true, 0.3) then
    operate("confirm", command, round)
  else
    for _ = 1, math.random(2) do give(reply, order.ids[command .. round]) end
  end
  set(command, round, { state = state, [command == "Void" and "compensated_at" or "answered_at"] = host:now(),
    deadline_at = false })
end

---@param round integer
local function compensate(round)
  expect("Void", round, 0, "COMPENSATING")
  if kit.maybe(true, 0.3) then
    local without = kit.maybe(SCRIPT:gsub('"pay"', '"charge"'), 0.5) or SCRIPT:gsub("(compensate = )%b{}", "%1false")
    kit.script(without, { seconds = SECONDS })
    kit.refused("pay", "reload")
  end
  if round > 1 then
    give "Placed"
    kit.run()
    kit.has("a start during a compensation", { deleted = 1 }, host:delete { error = "restart:" })
    kit.refused("force", "call", "sagas.delete", { type = "order", id = order.id })
  end
  for resend = 1, kit.pick { 0, 1, 3 } do
    host:advance "1h"
    expect("Void", round, resend, resend >= 2 and "STUCK" or "COMPENSATING")
  end
  answer("Void", round, "Voided", "COMPENSATED")
end

---@param reply string
---@param state string
local function pay_and_ship(reply, state)
  answer("Pay", 1, "Paid", "SUCCEEDED")
  expect("Ship", 1, 0, "SENT")
  for resend = 1, math.random(0, 2) do
    host:advance "1h"
    expect("Ship", 1, resend, "OVERDUE")
  end
  answer("Ship", 1, reply, state)
end

local function time_out()
  host:advance "1h"
  set("Pay", 1, { failure_reason = "no answer within " .. WORDS })
  compensate(1)
  host:run()
  order.rows.pay1.failure_reason = nil -- a late failure replaces it
end

-- Each returns the saga's outcome.
local courses = {
  function() pay_and_ship("Shipped", "SUCCEEDED") return "completed" end,
  function() pay_and_ship("Lost", "FAILED") compensate(1) return "compensated" end,
  function() answer("Pay", 1, "Declined", "FAILED") return "cancelled" end,
  function() time_out() give("Paid", order.ids.Pay1) compensate(2) return "compensated" end,
  function() time_out() give("Declined", order.ids.Pay1) return "compensated" end,
}

for _ = 1, 2 do
  for _, course in ipairs(kit.shuffled(courses)) do
    order = { id = kit.word("key", kit.pick { "a", "b", "c" }), chain = moontide.uuid(host:now()),
      rows = {}, ids = {} }
    give "Placed"
    expect("Pay", 1, 0, "SENT")
    if kit.maybe(true) then
      operate("retry", "Pay", 1)
      expect("Pay", 1, 1, "SENT")
    end
    local outcome = course()
    kit.same("the messages at the end", {}, host:relay())
    check_history()
    kit.has("the end", { state = "completed", outcome = outcome, deadlines = {} }, show())
    kit.refused(order.id:sub(1, 40), "call", "sagas.retry", { type = "order", id = order.id })
    outcomes[order.id] = outcome
    kit.same(outcome, kit.collect(kit.keys(outcomes), function(id) return outcomes[id] == outcome and id end),
      kit.collect(kit.list("sagas.list", "sagas", { outcome = outcome }), "id"))
    if kit.maybe(true, 0.3) then
      kit.has("the deletion", { steps = #kit.keys(order.rows) },
        host:call("sagas.delete", { type = "order", id = order.id }))
      outcomes[order.id] = nil
    end
  end
end
