-- Delayed and unique jobs, a delayed message and schedules.
local moontide = require "moontide"
local t = moontide.types

return {
  moontide.event_type "reminder.Due" { store = "typed", fields = { n = t.integer() } },

  -- `digits` shows the order of the jobs. Job 9 fails until `app.fixed` is set.
  moontide.listener "reminders" { delivery = "deferred", tables = "sql/tables.sql", retry = { attempts = 1 }, on = {
    ["reminder.Due"] = function(event, ctx)
      if event.payload.n == 9 and not moontide.config.fixed then error("unlucky " .. ctx.delivery_id) end
      if event.payload.n == 9 then return ctx:emit("reminder.Repaired", { delivery_id = ctx.delivery_id }) end
      local before = ctx:query "SELECT digits FROM reminded"[1]
      ctx:upsert("reminded", { name = "all" }, { digits = (before and before.digits or 0) * 10 + event.payload.n })
    end,
  } },

  moontide.listener "desk" { source = "event-capture", start = "beginning", on = {
    ["desk.Cancel"] = function(event, ctx) ctx:cancel_jobs(event.payload.unique) end,
    ["desk.Survey"] = function(event, ctx) ctx:publish("newsletter", "Survey", event.payload, { after = "3h" }) end,
  } },

  moontide.schedule "hourly" { every = "1h", emit = "clock.Struck", missed = "all" },
  moontide.schedule "nightly" { cron = "0 3 * * *", zone = "Europe/Oslo", emit = "clock.Struck", payload = { n = 1 } },

  moontide.projection "strikes" { source = "event-capture", on = {
    ["clock.Struck"] = function(state, event) state.count, state.last = (state.count or 0) + 1, event.occurred_at end,
  } },
}
