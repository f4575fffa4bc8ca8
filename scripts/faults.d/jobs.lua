-- Each handler inserts a row without a unique key, so a repeated effect stays visible.
local moontide = require "moontide"
local t = moontide.types

---@param name string
---@param options table
---@param work? fun(event: moontide.Event, ctx: moontide.Ctx)
---@return moontide.Declaration
local function listener(name, options, work)
  local event_type = name == "chained" and "Called" or "Numbered"
  options.delivery, options.tables = options.delivery or "deferred", "effects.sql"
  options.on = { [event_type] = function(event, ctx)
    ctx:execute("INSERT INTO effects VALUES (?, ?, ?, ?)", name, event.payload.n, ctx.delivery_id, ctx.attempt)
    if work then work(event, ctx) end
  end }
  return moontide.listener(name)(options)
end

return {
  moontide.event_type "Numbered" { store = "typed", fields = { n = t.integer() } },
  moontide.event_type "Called" { store = "typed", fields = { n = t.integer() } },
  listener("sync", { delivery = "sync" }),
  listener("flaky", {}, function(event, ctx) assert(ctx.attempt > 1 or event.payload.n % 10 ~= 0) end),
  listener("ordered", { ordered = true }, function(event, ctx) ctx:emit("Seen", event.payload.n) end),
  listener("calling", {}, function(event, ctx)
    ctx:http { url = "${url}", json = event.payload.n, timeout = "5m" }
    ctx:emit("Called", event.payload)
  end),
  listener("chained", {}),
}
