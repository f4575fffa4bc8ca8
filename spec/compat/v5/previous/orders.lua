-- The first deployment of handlers/orders.lua.
local m = require "moontide"

return {
  m.listener "mails" { start = "beginning", on = {
    ["order.Placed"] = function(event, ctx) ctx:publish("partner", "mail.Send", event.payload) end,
  } },
  m.listener "office" { start = "beginning", on = {
    ["order.Placed"] = function(event, ctx) ctx:emit("fee.Due", { n = event.payload.euros }) end,
    ["order.Closed"] = function(event, ctx) ctx:emit("order.Filed", { value = event.key }) end,
  } },
  m.saga "invoice" { id = m.by "order", starts = { "order.Placed" }, on = {
    ["order.Placed"] = function(saga, event) saga.state.euros = event.payload.euros end,
    ["order.Closed"] = function(saga) saga:complete() end,
  } },
}
