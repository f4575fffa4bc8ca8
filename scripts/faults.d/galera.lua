-- Added to failover.lua on a Galera cluster: ordered jobs, and a command that copies personal data.
local moontide = require "moontide"

local personal = { subject = "customer", erase = { name = "(erased)" } }

return {
  moontide.event_type "Work" { store = "typed", fields = { token = moontide.types.integer() } },
  moontide.listener "enqueue" {
    start = "beginning",
    on = { Added = function(event, ctx) ctx:emit("Work", { token = event.payload.token }, { key = event.key }) end },
  },
  moontide.listener "work" {
    delivery = "deferred", ordered = true, retry = { attempts = 2 }, tables = "work.sql",
    on = { Work = function(event, ctx)
      local turn = ctx:query("SELECT count(*) AS n FROM turns WHERE k = ?", event.key)[1].n
      ctx:execute("INSERT INTO turns VALUES (?, ?, ?, ?)", event.payload.token, event.key, turn, ctx.attempt)
    end },
  },

  moontide.event_type "Named" { personal = personal },
  moontide.aggregate "customer" {
    apply = { Named = function(customer, event) customer.name = event.payload.name end },
    commands = {
      name = function(_, args) return moontide.event("Named", args) end,
      -- The campaign suspends the process during the loop.
      copy = function(customer, args, ctx)
        ctx.log.warn "deciding"
        local sum = 0
        for i = 1, 4e7 do sum = sum + i % 7 end
        return moontide.event("Named", { customer = args.customer, name = customer.name, sum = sum })
      end,
    },
  },
}
