-- Each write carries a unique token. A command also numbers its event from the aggregate's
-- state, so a state that outlives its events leaves a wrong number.
local moontide = require "moontide"

return {
  moontide.aggregate "counter" {
    initial = function() return { n = 0 } end,
    commands = {
      add = function(counter, args) return moontide.event("Added", { token = args.token, n = counter.n }) end,
    },
    apply = { Added = function(counter) counter.n = counter.n + 1 end },
    snapshot = { every = 10 },
  },
  moontide.projection "totals" {
    fields = { total = moontide.types.integer() },
    on = { Added = function(state, event) state.total = (state.total or 0) + event.payload.token end },
  },
  moontide.sql_projection "ledger" {
    tables = "tables.sql",
    on = { Added = function(event, ctx)
      ctx:upsert("ledger", { token = event.payload.token }, { applies = moontide.add(1) })
    end },
  },
  moontide.listener "effects" {
    start = "beginning",
    tables = "tables.sql",
    on = { Added = function(event, ctx) ctx:execute("INSERT INTO effects VALUES (?)", event.payload.token) end },
  },
}
