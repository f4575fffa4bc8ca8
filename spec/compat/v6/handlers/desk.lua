-- The recording ends after a rollback from newer/desk.lua to these scripts.
local m = require "moontide"
local desk = require "lib.desk"

return {
  desk.listener("mails", { "order.Placed" }, { key = desk.by_position }),
  desk.listener("audit", { "order.Placed" }, {}),
  desk.listener("ledger", { "Counted" }, { aggregates = { "order" } }),
  desk.listener("books", { "Counted" }, { aggregates = { "order" } }),
  desk.listener("archive", { "Counted" }, { aggregates = { "cart" } }),
  desk.listener("office", { "order.Placed", "order.Closed" }, {}),
  desk.saga("visit", { "book" }, {}),
  desk.saga("tour", { "fly", "stay" }, {}),
  m.aggregate "card" { commands = { use = function() return m.event "card.Used" end },
    apply = { ["card.Used"] = function() end } },
}
