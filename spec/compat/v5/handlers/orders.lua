-- Since previous/orders.lua, a listener was renamed, a handler has moved and a saga's state has a revision.
local m = require "moontide"

return {
  m.listener "letters" { renamed_from = "mails", start = "beginning", on = {
    ["order.Placed"] = function(event, ctx) ctx:publish("partner", "mail.Send", event.payload) end,
  } },
  m.listener "office" { start = "beginning", on = {
    ["order.Placed"] = function(event, ctx) ctx:emit("fee.Due", { n = event.payload.euros }) end,
  } },
  m.listener "files" { start = "now", on = {
    ["order.Closed"] = function(event, ctx) ctx:emit("order.Filed", { value = event.key }) end,
  } },
  m.saga "invoice" { id = m.by "order", starts = { "order.Placed" }, restart = true,
    revision = 1,
    upcast = { [0] = function(state) return { cents = state.euros * 100 } end },
    on = {
      ["order.Placed"] = function(saga, event) saga.state.cents = event.payload.euros * 100 end,
      ["order.Closed"] = function(saga, _, ctx)
        ctx:emit("order.Billed", { value = saga.state.cents })
        saga:complete()
      end,
    } },
}
