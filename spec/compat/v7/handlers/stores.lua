-- Snapshots, closed streams, and a delayed job whose copy of an address keeps an erasure open.
local m = require "moontide"

local function till(name)
  return m.aggregate(name) {
    closes = true,
    snapshot = { every = 2 },
    commands = {
      sell = function(state, args) return m.event("till.Sold", { cents = args.cents, before = state.cents }) end,
    },
    apply = { ["till.Sold"] = function(state, event) state.cents = (state.cents or 0) + event.payload.cents end },
  }
end

return {
  till "till",
  till "kiosk", -- has its own tables

  m.event_type "customer.Joined" { personal = { subject = "customer", erase = { email = m.null } } },
  m.event_type "welcome.Due" { store = "typed", fields = { recipient = m.types.text() } },
  m.listener "welcome" { delivery = "deferred", on = { ["welcome.Due"] = function() end } },
  m.listener "reception" { start = "beginning", on = { ["customer.Joined"] = function(event, ctx)
    ctx:emit("welcome.Due", { recipient = event.payload.email }, { key = event.key, after = "2h" })
  end } },
}
