-- Runs the handler that an event names, in the kind of consumer that the case has chosen.
local m = require "moontide"
local uses = require "lib.uses"
local t = m.types

local function use(event, ctx)
  local order = event.payload
  uses[order.name](ctx, event.key, order)
  if order.n == 0 then print("ran " .. order.name) end
end

if m.config.consumer == "saga" then
  return m.saga "uses" { id = function(event) return event.key end, starts = { "Use" },
    on = { Use = function(saga, event, ctx)
      use(event, ctx)
      saga:deadline("late", "1d")
    end },
    deadlines = { late = function() end } }
elseif m.config.consumer == "job" then
  return {
    m.event_type "Use" { store = "typed", fields = { name = t.text(), n = t.integer(), items = t.list(t.text()) } },
    m.listener "uses" { delivery = "deferred", on = { Use = use } },
  }
end
return m.listener "uses" { start = "beginning", on = { Use = use } }
