--- An order saga on a test host, for the specs of cancellations and repairs.
local kit = require "spec.support.kit"

local SCRIPT = [[
local function note(saga, event) saga.state[event.type] = event.payload.n or true end
local function message(saga, event, ctx)
  local n = $n
  return { order = saga.id, n = n, version = $version }
end
local function step(name, command, success, back)
  return { name = name, to = "out", command = command, succeeds = success, fails = "No" .. command, timeout = "1h",
    message = message, pivot = not back, compensate = back and { command = back, succeeds = back .. "Done",
      message = message } }
end
return { moontide.publisher "out" { to = "stdout:" },
  moontide.saga "order" { id = moontide.by "order", starts = { "$start" }, cancels = { "Stop" },
    on = { Paid = note, Stop = note }, retry = { attempts = 1 }, source = $source,
    steps = { step("pay", "Pay", "Paid", "Void"), step("hold", "Hold", "Held", "Free"),
      step("ship", "Ship", "Shipped") },
    on_cancel_refused = function(_, event, ctx) ctx:emit("Refused", { by = event and event.type or "operator" }) end,
  }, $more }]]

---@param parts table<string, string | integer>?
---@return string
local function script(parts)
  local usual = { n = "event and event.payload.n", version = 1, source = '"event-store"', more = "",
    start = "Placed" }
  return (SCRIPT:gsub("%$(%a+)", function(name) return parts and parts[name] or usual[name] end))
end

---@class spec.OrderSaga
---@field rig table
---@field last table the message that was delivered last
local Order = {}
Order.__index = Order

---@param parts table<string, string | integer> replacements for the script's placeholders
function Order:deploy(parts)
  self.rig:script(script(parts))
  self.rig:reload()
end

---@param event_type string
---@param to table? the message that it answers
---@param n integer?
function Order:give(event_type, to, n)
  self.rig:append("O", event_type, { order = "O", n = n }, { metadata = to and { command_id = to.id } })
  self.rig:run()
end

--- Delivers the outbox, and returns the types.
---@return string
function Order:sent()
  local types = {}
  self.rig:run()
  for i, message in ipairs(self.rig:relay()) do types[i], self.last = message.type, message end
  return table.concat(types, " ")
end

---@param verb string
---@param args table?
---@return table
function Order:call(verb, args)
  args = args or {}
  args.type, args.id = "order", "O"
  return self.rig.host:call("sagas." .. verb, args)
end

---@return string
function Order:states()
  local list = {}
  for i, row in ipairs(self:call("show").steps) do list[i] = row.step .. " " .. row.state end
  return table.concat(list, ", ")
end

---@param database table
---@param parts table<string, string | integer>?
---@return spec.OrderSaga
return function(database, parts)
  return setmetatable({ rig = kit.start(database, script(parts), { log = { level = "warn" } }) }, Order)
end
