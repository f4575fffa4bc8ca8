-- These handlers fail during the recording, so the dump has their delivery ids in its errors.
local m = require "moontide"

local function charge(_, ctx)
  if ctx:now() < "2020-01-01T12:30" then error("unpaid " .. ctx.delivery_id) end
  ctx:emit("bill.Paid", { value = ctx.delivery_id })
end

return {
  m.event_type "fee.Due" { store = "typed", fields = { n = m.types.integer() } },
  m.listener "fees" { delivery = "deferred", retry = { attempts = 1 }, on = { ["fee.Due"] = charge } },
  m.listener "charges" { start = "beginning", source = "event-capture", on_error = "dead_letter",
    on = { ["bill.Sent"] = charge } },
  m.listener "bills" { start = "beginning", on = { ["bill.Due"] = function(event, ctx)
    local held = ctx:dispatch("seat", event.key, "hold", { trip = event.key }, { events = false })
    ctx:emit("bill.Sent", { held = held })
  end } },
  m.listener "reminders" { start = "beginning", on = { ["bill.Late"] = function() end } },
}
