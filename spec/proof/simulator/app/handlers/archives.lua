local moontide = require "moontide"

return {
  moontide.aggregate "till" { closes = true, apply = { Sold = function() end } },

  moontide.projection "tills" { aggregates = { "till" }, on = { Sold = function(state, event)
    state.seen = state.seen or {}
    table.insert(state.seen, event.payload.n)
  end } },
}
