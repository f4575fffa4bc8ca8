-- Extends shop.lua to a large application with many faults at once.
local moontide = require "moontide"
local t = moontide.types

local declarations = {}

---@param declaration table
local function add(declaration) declarations[#declarations + 1] = declaration end

local function discard() end

--- Declares a projection that counts orders.
---@param name string
---@param field string the payload field that is the key
---@param on_error? string
---@param check? fun(order: table) raises an error for the orders that fail
---@param retry? table
local function count_orders(name, field, on_error, check, retry)
  add(moontide.projection(name) {
    key = function(event) return event.payload[field] end,
    on_error = on_error,
    retry = retry or { attempts = 1 },
    fields = { orders = t.integer() },
    initial = function() return { orders = 0 } end,
    on = { ["order.Placed"] = function(state, event)
      if check then check(event.payload) end
      state.orders = state.orders + 1
    end },
  })
end

local REPORTS = { "basket-size", "campaigns", "demand", "margins", "returns-risk", "revenue", "sales", "visits" }
for _, report in ipairs(REPORTS) do
  count_orders(report .. "-by-item", "item")
  count_orders(report .. "-by-customer", "customer")
end

count_orders("shipping-cost", "order_id", "dead_letter", function(order)
  if order.item ~= "book" then error("no shipping rate for " .. order.item) end
end)
count_orders("search-index", "order_id", "dead_letter", function(order)
  if order.total > 17000 then order.text = order.address.city end
  if order.total < 1500 then error(order.order_id .. " has no description in any configured language") end
end)
count_orders("loyalty-points", "customer", "dead_letter_key", function(order)
  if order.total % 97 == 0 then error("the loyalty account of " .. order.customer .. " is locked") end
end)
count_orders("general-ledger", "item", "halt", function(order)
  if order.item == "telescope" then error("no ledger account for " .. order.item) end
end)
count_orders("fraud-score", "order_id", "dead_letter", function(order)
  if order.customer == "guest" then error "the scoring model has no profile for a guest" end
end, { attempts = 1000, delay = "30s" })

add(moontide.listener "audit" { start = "beginning", on = {
  ["order.Cancelled"] = function(event, ctx) ctx:emit("audit.Wanted", event.payload, { key = event.key }) end,
} })
add(moontide.projection "audit-trail" { source = "event-capture", on = {
  ["audit.Wanted"] = function(state) state.audits = (state.audits or 0) + 1 end,
} })
add(moontide.listener "price-watch" { source = "read-model:tax-by-item", start = "beginning", on = {
  ["read-model.Changed"] = discard,
} })

-- The demo replaces this address with a port of its own that refuses connections.
add(moontide.publisher "crm" { to = "http://127.0.0.1:0/orders" })
add(moontide.listener "crm-sync" { start = "beginning", on = {
  ["order.Cancelled"] = function(event, ctx) ctx:publish("crm", "crm.OrderLost", event.payload) end,
} })

add(moontide.listener "archive-invoice" { delivery = "deferred", retry = { attempts = 1 }, on = {
  ["invoice.Requested"] = function(event)
    if event.key:find "7$" then error("the archive has no folder for " .. event.key) end
  end,
} })

-- Nobody replies to this saga. Its first step is stuck in a compensation, or its pivot is overdue.
add(moontide.publisher "bank" { to = discard })
add(moontide.saga "refund" {
  id = moontide.by "order_id",
  starts = { "refund.Requested" },
  retry = { attempts = 1, delay = "1s", factor = 10, max_delay = "10m" },
  steps = {
    { name = "hold", to = "bank", command = "refund.Hold", timeout = "3s", succeeds = "refund.Held",
      compensate = { command = "refund.Release", succeeds = "refund.Released" } },
    { name = "transfer", to = "bank", command = "refund.Transfer", pivot = true, timeout = "3s",
      succeeds = "refund.Paid" },
  },
})

add(moontide.saga "review-reminder" {
  id = moontide.by "order_id",
  starts = { "refund.Requested" },
  retry = { attempts = 1 },
  on = { ["refund.Requested"] = function(saga) saga:deadline("remind", "1s") end },
  deadlines = { remind = function(saga) error("no mail template for " .. saga.id) end },
})

return declarations
