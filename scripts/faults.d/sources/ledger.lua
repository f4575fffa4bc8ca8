-- Lists each stream's events in the order in which they were applied.
local moontide = require "moontide"

return moontide.projection "ledger" {
  source = "table:store",
  initial = function() return { rows = moontide.array() } end,
  on = {
    ["*"] = function(state, event)
      local n = event.payload.n or tonumber(event.payload.xml:match "<n>(%d+)</n>")
      state.rows[#state.rows + 1] = { event.position, event.sequence, n, event.type, event.occurred_at }
    end,
  },
}
