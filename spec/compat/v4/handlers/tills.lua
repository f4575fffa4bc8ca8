local m = require "moontide"
local t = m.types

local function add(state, event) state.cents = (state.cents or 0) + event.payload.cents end

return {
  m.event_type "till.Sold" { fields = { cents = t.integer(), at = t.timestamp() } },
  m.aggregate "till" {
    closes = true,
    snapshot = { every = 2 },
    commands = {
      sell = function(_, args)
        return m.event("till.Sold", { cents = args.cents, at = "2020-01-01T13:00:00+01:00" })
      end,
      finish = function(till) return m.close { cents = till.cents } end,
    },
    apply = { ["till.Sold"] = add },
  },
  m.projection "tills" { aggregates = { "till" }, on = { ["till.Sold"] = add } },
  m.projection "moments" { key = m.by "at", on = { ["till.Sold"] = add } },
}
