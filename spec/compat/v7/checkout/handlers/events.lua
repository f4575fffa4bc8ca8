local moontide = require "moontide"
local t = moontide.types

local order_id = t.text { max = 255 }

return {
  moontide.event_type "order.Placed" { fields = {
    order_id = order_id,
    lines = t.list(t.record { item = t.text(), count = t.integer() }),
    total = t.integer(),
    address = t.text(),
  } },
  moontide.event_type "order.CancelRequested" { fields = { order_id = order_id } },
  moontide.event_type "order.Completed" { fields = { order_id = order_id, tracking = t.text { optional = true } } },
  moontide.event_type "order.Cancelled" { fields = { order_id = order_id } },
}
