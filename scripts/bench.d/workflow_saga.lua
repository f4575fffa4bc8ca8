-- An order reserves stock, is charged and is shipped. The benchmark defines STYLE before this text:
--   dispatch  each event dispatches the next command
--   steps     the three commands are local steps
--   busy      like dispatch, but all orders reserve from one long stream, which has snapshots
-- luacheck: read globals STYLE
local moontide = require "moontide"

local function service(name, event, snapshot)
  return moontide.aggregate(name) {
    snapshot = snapshot,
    commands = { act = function(_, args) return moontide.event(event, { order = args.order }) end },
    apply = { [event] = function(state) state.count = (state.count or 0) + 1 end },
  }
end

local function send(aggregate, id)
  return function(saga, _, ctx) ctx:dispatch(aggregate, id or saga.id, "act", { order = saga.id }) end
end

local function step(name)
  return { name = name, aggregate = name, command = "act", compensate = false,
    message = function(saga) return { order = saga.id } end }
end

local order = { id = moontide.by "order", starts = { "Placed" }, start = "beginning" }
if STYLE == "steps" then
  order.steps = { step "stock", step "payment", step "shipment" }
else
  order.on = {
    Placed = send("stock", STYLE == "busy" and "all" or nil),
    Reserved = send "payment",
    Charged = send "shipment",
    Shipped = function(saga) saga:complete() end,
  }
end

return {
  service("stock", "Reserved", STYLE == "busy" and { every = 20 } or nil),
  service("payment", "Charged"),
  service("shipment", "Shipped"),
  moontide.saga "order"(order),
}
