-- Each handler inserts a row without a unique key, so a repeated effect stays visible.
local moontide = require "moontide"
local t = moontide.types

---@param name string
---@param options table
---@param work? fun(event: moontide.Event, ctx: moontide.Ctx)
---@return moontide.Declaration
local function listener(name, options, work)
  local event_type = options.type or "Numbered"
  options.type, options.delivery, options.tables = nil, options.delivery or "deferred", "effects.sql"
  options.on = { [event_type] = function(event, ctx)
    local n = event.payload.n or moontide.date.to_unix(event.occurred_at)
    ctx:execute("INSERT INTO effects VALUES (?, ?, ?, ?)", name, n, ctx.delivery_id, ctx.attempt)
    if work then work(event, ctx) end
  end }
  return moontide.listener(name)(options)
end

---@param name string
---@return moontide.Declaration
local function numbered(name)
  return moontide.event_type(name) { store = "typed", fields = { n = t.integer { optional = true } } }
end

return {
  numbered "Numbered", numbered "Called", numbered "Requested", numbered "Later", numbered "Kept", numbered "Replaced",
  numbered "Tick", numbered "Tock",
  moontide.schedule "tick" { every = "1s", missed = "all", emit = "Tick" },
  moontide.schedule "tock" { every = "1s", emit = "Tock" },
  listener("sync", { delivery = "sync" }),
  listener("flaky", {}, function(event, ctx)
    ctx:emit("Later", event.payload, { after = "300ms" })
    assert(ctx.attempt > 1 or event.payload.n % 10 ~= 0)
  end),
  listener("ordered", { ordered = true }, function(event, ctx)
    ctx:emit("Seen", event.payload.n, { key = event.key })
    ctx:emit("Replaced", event.payload, { unique = "replaced " .. event.key, replace = true, after = "1d" })
  end),
  listener("calling", {}, function(event, ctx)
    ctx:http { url = "${url}", json = event.payload.n, timeout = "5m" }
    ctx:emit("Called", event.payload)
  end),
  -- Both hosts emit each text at about the same time.
  listener("chained", { type = "Called" }, function(event, ctx)
    ctx:emit("Kept", event.payload, { unique = "kept " .. math.floor(event.payload.n / 25), after = "1d" })
  end),
  listener("requested", { type = "Requested" }),
  listener("delayed", { type = "Later" }),
  listener("kept", { type = "Kept" }),
  listener("replaced", { type = "Replaced" }),
  -- The id of a due time is fixed, so only a type that is not stored can reveal a second emit.
  listener("tick", { type = "Tick" }),
  listener("tock", { type = "Tock", delivery = "sync" }),
}
