local moontide = require "moontide"
local common = require "common"
local t = moontide.types

return {
  moontide.listener "relay" { start = "beginning", tables = "notes.sql", on = { Added = function(event, ctx)
    local payload, n = event.payload, event.payload.n
    local echo = { cause = event.metadata }
    common.note(ctx, "relay", event.key, n, payload)
    ctx:emit("Wanted", { n = n, flaky = payload.flaky, needs = payload.needs, text = payload.text },
      { key = event.key })
    ctx:publish("mail", "Mailed", payload)
    if n % 2 == 0 then ctx:dispatch("account", event.key, "credit", payload, { metadata = event.metadata }) end
    if n % 3 == 0 then echo.reason, echo.details = select(2, ctx:dispatch("claim", payload)) end
    ctx:emit("Echoed", payload, { key = event.key, metadata = echo })
    if n % 4 == 0 then ctx:emit("Delayed", { n = n }, { after = "300ms" }) end
    common.stumble(event, ctx)
  end } },

  moontide.event_type "Wanted" { store = "typed",
    fields = { n = t.integer(), flaky = t.boolean(), needs = t.integer(), text = t.text() } },
  moontide.listener "work" { delivery = "deferred", ordered = true, on = { Wanted = function(event, ctx)
    common.note(ctx, "work", event.key, event.payload.n, event.payload)
    common.stumble(event, ctx)
  end } },

  moontide.event_type "Delayed" { store = "typed", fields = { n = t.integer() } },
  moontide.listener "chore" { delivery = "deferred", on = { Delayed = function(event, ctx)
    common.note(ctx, "chore", event.payload.n, event.payload.n)
    ctx:publish("audit", "Done", { n = event.payload.n, job = ctx.delivery_id })
  end } },

  moontide.schedule "tick" { every = "2s", emit = "Tick", missed = "all" },

  moontide.publisher "mail" { to = "redis:mail", timeout = "1s" },
  moontide.publisher "audit" { to = "redis:audit", timeout = "1s" },
  moontide.publisher "partner" { to = "redis:partner", timeout = "1s" },
  moontide.route "feed" { to = "partner", start = "beginning", types = { "Added" } },
  moontide.inbox "post" { from = "redis:post", aggregate = "thing" },
}
