-- Jobs and steps whose ids derive from their causes.
local m = require "moontide"

return {
  m.publisher "partner" { to = "stdout:" },
  m.event_type "fee.Due" { store = "typed", fields = { n = m.types.integer() } },

  -- Fails during the recording, so the dump has each job's key in its error.
  m.listener "fees" { delivery = "deferred", retry = { attempts = 1 }, on = { ["fee.Due"] = function(_, ctx)
    if ctx:now() < "2020-01-01T13" then error("unpaid " .. ctx.delivery_id) end
    ctx:emit("fee.Paid", { value = ctx.delivery_id })
  end } },

  m.saga "purchase" { id = m.by "order", starts = { "order.Placed" },
    steps = {
      { name = "pay", to = "partner", command = "payment.Take", succeeds = "payment.Taken", timeout = "1d",
        when = function(_, event) return event.payload.euros > 0 end,
        compensate = { command = "payment.Refund", succeeds = "payment.Refunded" } },
      { name = "ship", to = "partner", command = "parcel.Send", succeeds = "parcel.Sent", fails = "parcel.Refused",
        timeout = "1d", pivot = true },
    } },
}
