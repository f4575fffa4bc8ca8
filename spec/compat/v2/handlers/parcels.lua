-- Typed events, and jobs in every status. Each listener records its deliveries in the table `moves`.
local moontide = require "moontide"
local t = moontide.types

local function record(name)
  return function(event, ctx)
    local before = ctx:query("SELECT digits FROM moves WHERE name = ?", name)[1]
    ctx:upsert("moves", { name = name }, { digits = (before and before.digits or 0) * 10 + event.payload.n })
  end
end

-- Fails on 2 until `app.fixed` is set.
local function fragile(name, retry)
  return moontide.listener(name) { delivery = "deferred", ordered = true, retry = retry, on = {
    ["parcel.Moved"] = function(event, ctx)
      if event.payload.n == 2 and not moontide.config.fixed then error "unlucky" end
      record(name)(event, ctx)
    end,
  } }
end

return {
  moontide.event_type "parcel.Moved" { store = "typed", recorded = true, fields = {
    n = t.integer(),
    detail = t.record({
      label = t.text(), ratio = t.double(), price = t.decimal(10, 2), good = t.boolean(), day = t.date(),
      at = t.time(), taken = t.timestamp(), ref = t.uuid(), grade = t.enum { "a", "b" }, raw = t.bytes(),
      absent = t.text { optional = true }, tags = t.set(t.text()),
      boxes = t.list(t.record { sizes = t.list(t.integer()) }),
    }, { optional = true }),
  } },
  moontide.event_type "parcel.Weighed" { store = "typed", table = "weighings", fields = { n = t.integer() } },

  moontide.listener "at-once" { delivery = "sync", tables = "sql/moves.sql",
    on = { ["parcel.Moved"] = record "at-once" } },
  moontide.listener "resting" { delivery = "deferred", ordered = true, on = { ["parcel.Moved"] = record "resting" } },
  moontide.listener "scales" { delivery = "deferred", concurrency = 2, rate = "1000/s",
    on = { ["parcel.Weighed"] = record "scales" } },
  fragile("failing", { attempts = 1 }),
  fragile("delayed", { attempts = 2, delay = "1h", max_delay = "1h" }),
}
