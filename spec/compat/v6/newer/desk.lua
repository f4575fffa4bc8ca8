-- Adds handlers, aggregates, a step, a deadline and an apply function to handlers/desk.lua. Moves a handler and a step.
local m = require "moontide"
local desk = require "lib.desk"

return {
  desk.listener("mails", { "order.Placed", "order.Refunded" }, { key = desk.by_position }),
  desk.listener("audit", { "order.Placed", "order.Refunded" }, {}),
  desk.listener("ledger", { "Counted" }, {}),
  desk.listener("books", { "Counted" }, { aggregates = { "order", "invoice" } }),
  desk.listener("archive", { "Counted", "*" }, { aggregates = { "cart" } }),
  desk.listener("office", { "order.Placed" }, {}),
  desk.listener("files", { "order.Closed" }, {}),
  desk.saga("visit", { "greet", "book" }, {
    on = { ["visit.Begun"] = function(saga) saga:deadline("remind", "1m") end },
    deadlines = { remind = function(saga, _, ctx) ctx:emit("visit.Reminded", { value = saga.id }) end } }),
  desk.saga("tour", { "stay", "fly" }, {}),
  m.aggregate "card" { commands = { use = function() return m.event "card.Used" end },
    apply = { ["card.Used"] = function() end, ["card.Frozen"] = function() end } },
}
