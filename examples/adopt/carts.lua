local moontide = require "moontide"
local t = moontide.types

return moontide.projection "carts" {
  source = "table:store",
  fields = { customer = t.text(), cents = t.integer(), paid = t.boolean() },
  initial = function() return { cents = 0, paid = false } end,
  on = {
    ["carts:Cart.Opened"] = function(cart, event) cart.customer = event.payload.customer end,
    ["carts:Cart.ItemAdded"] = function(cart, event) cart.cents = cart.cents + event.payload.cents end,
    ["carts:Cart.Paid"] = function(cart) cart.paid = true end,
  },
}
