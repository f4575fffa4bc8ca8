-- A source, and the two kinds of join.
local moontide = require "moontide"

local function add(sign)
  return function(state, event) state.tickets = (state.tickets or 0) + sign * event.payload.weight end
end

return {
  moontide.source "shop" { table = "shop_events", ordered = true,
    columns = { position = "seq", key = "stream", type = "kind", payload = "body" } },
  moontide.projection "sales" { source = "table:shop", on = {
    Sold = function(state, event) state.digits = (state.digits or 0) * 10 + event.payload.n end,
  } },

  moontide.projection "tickets" { topic = true, on = {
    ["ticket.Assigned"] = function(_, event) return { agent = event.payload.agent, weight = 1 } end,
  } },
  moontide.projection "workload" { source = "read-model:tickets", key = function(event) return event.payload.agent end,
    on = { ["read-model.Changed"] = add(1), ["read-model.Retracted"] = add(-1) } },
  moontide.projection "first-agents" { aggregates = { "ticket" }, key = moontide.by_first "agent", on = {
    ["ticket.Assigned"] = function(state) state.moves = (state.moves or 0) + 1 end,
  } },
}
