-- Extends examples/orders for the web console. It has two deliberate faults.
local moontide = require "moontide"
local t = moontide.types

-- Orders for a telescope become dead letters. Add its rate, save, and retry them.
local TAX_PERCENT = { book = 7, lamp = 19, tea = 7 }

local function discard() end

return {
  moontide.projection "tax-by-item" {
    on_error = "dead_letter",
    retry = { attempts = 1 },
    key = function(event) return event.payload.item end,
    fields = { orders = t.integer(), tax = t.integer() },
    initial = function() return { orders = 0, tax = 0 } end,
    on = {
      ["order.Placed"] = function(state, event)
        local percent = TAX_PERCENT[event.payload.item]
        if not percent then error("no tax rate for " .. event.payload.item) end
        state.orders = state.orders + 1
        state.tax = state.tax + math.floor(event.payload.total * percent / 100)
      end,
    },
  },

  moontide.event_type "invoice.Requested" { store = "typed", fields = { order_id = t.text() } },
  moontide.listener "billing" { start = "now", on = {
    ["order.Completed"] = function(event, ctx)
      ctx:emit("invoice.Requested", { order_id = event.key }, { key = event.key })
    end,
  } },
  moontide.listener "print-invoice" { delivery = "deferred", rate = "12/s", on = { ["invoice.Requested"] = discard } },

  moontide.inbox "carrier-hooks" { from = "http:", secret = "carrier", aggregate = "shop.parcel" },

  moontide.publisher "payments" { to = discard },
  moontide.publisher "warehouse" { to = discard },
  moontide.publisher "carrier" { to = discard },
  moontide.publisher "mail" { to = function(message)
    if message.payload.customer == "guest" then error(moontide.permanent "a guest has no mail address") end
  end },
}
