-- Sagas that most events find by a shipment number. Each one lists the events that it receives.
local moontide = require "moontide"

local BURN = 20000 -- so that handlers take long enough to be killed in one

---@param saga moontide.Saga
---@param event moontide.Event
---@param ctx moontide.Ctx
local function handle(saga, event, ctx)
  local payload, sum = event.payload, 0
  for i = 1, BURN do sum = sum + i % 7 end
  if payload.flaky and ctx.attempt == 1 then error("the first attempt fails") end
  saga.state.seen = (saga.state.seen or "") .. " " .. payload.n
  if payload.take then saga:associate(payload.name, payload.take) end
end

return moontide.saga "shipping" {
  aggregates = { "hosts.shipment" },
  id = moontide.by "order",
  starts = { "shipping.Order" },
  associations = {
    awaited = { value = moontide.by "value", events = { "shipping.awaited" } },
    ignored = { value = moontide.by "value", events = { "shipping.ignored" }, unknown = "ignore" },
  },
  on = { ["shipping.Order"] = handle, ["shipping.awaited"] = handle, ["shipping.ignored"] = handle },
}
