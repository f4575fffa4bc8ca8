-- A delayed job holds a copy of the address, which keeps an erasure open.
local m = require "moontide"

return {
  m.event_type "customer.Joined" { personal = { subject = "customer", erase = { email = m.null } } },
  m.event_type "welcome.Due" { store = "typed", fields = { recipient = m.types.text() } },
  m.listener "welcome" { delivery = "deferred", on = { ["welcome.Due"] = function() end } },
  m.listener "reception" { start = "beginning", on = { ["customer.Joined"] = function(event, ctx)
    ctx:emit("welcome.Due", { recipient = event.payload.email }, { key = event.key, after = "2h" })
  end } },
}
