-- An application that uses every field type, for scripts/client-check.
local moontide = require "moontide"
local t = moontide.types

local function item()
  return { sku = t.text { max = 20 }, quantity = t.integer(), price = t.decimal(12, 2),
    size = t.enum({ "small", "large" }, { optional = true }) }
end

return {
  moontide.event_type "cart.Added" { fields = item() },
  moontide.event_type "cart.Shipped" { fields = {
    day = t.date(), time = t.time(), at = t.timestamp(), parcel = t.uuid(), label = t.bytes(), weight = t.double(),
    fragile = t.boolean(), tags = t.set(t.text()),
    stops = t.list(t.record { city = t.text() }, { optional = true }) } },
  moontide.event_type "mail.Sent" { store = "typed", recorded = true, fields = { to = t.text() } },

  moontide.aggregate "shop.cart" {
    apply = { ["cart.Added"] = function() end, ["cart.Shipped"] = function() end, ["cart.Cleared"] = function() end },
    commands = {
      add = { args = item(), run = function(_, args)
        if args.quantity < 1 then return moontide.reject "too few" end
        return moontide.event("cart.Added", args)
      end },
      clear = function(_, args) return moontide.event("cart.Cleared", args) end,
    },
  },

  moontide.projection "carts" { fields = { quantity = t.integer(), price = t.decimal(12, 2) },
    on = { ["cart.Added"] = function(state, event)
      state.quantity, state.price = event.payload.quantity, event.payload.price
    end } },
  moontide.sql_projection "audit" { on = { ["cart.Added"] = function() end } },
}
