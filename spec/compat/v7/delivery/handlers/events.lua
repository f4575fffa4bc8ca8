local moontide = require "moontide"
local t = moontide.types

local address = t.record {
  street = t.text { max = 200 }, city = t.text { max = 100 }, floor = t.integer { optional = true },
}

return {
  moontide.event_type "delivery.StopMoved" { store = "typed", recorded = true, fields = {
    stop = t.text { max = 255 },
    driver = t.text(),
    to = address,
    parcels = t.list(t.record { code = t.text(), kilograms = t.decimal(6, 2) }),
    handling = t.set(t.enum { "chilled", "fragile" }, { optional = true }),
    arrival = t.timestamp { optional = true },
  } },

  moontide.event_type "delivery.DriverNotified" { store = "typed", recorded = true, fields = {
    stop = t.text { max = 255 },
    message = t.text(),
  } },
}
