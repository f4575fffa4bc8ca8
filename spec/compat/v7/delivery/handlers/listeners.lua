local moontide = require "moontide"

local SERVED = { Oslo = true, Bergen = true }

return {
  -- Runs in the emitter's transaction, so an error refuses the event.
  moontide.listener "tour-plan" { delivery = "sync", tables = "sql/tables.sql", on = {
    ["delivery.StopMoved"] = function(event, ctx)
      local to = event.payload.to
      if not SERVED[to.city] then error("no tours go to " .. to.city) end
      ctx:upsert("stops", { stop = event.payload.stop }, { street = to.street, city = to.city })
    end,
  } },

  -- Ordered, because an older address must not arrive after a newer one.
  moontide.listener "notify-driver" { delivery = "deferred", ordered = true, concurrency = 20, rate = "100/s",
    retry = { attempts = 5, delay = "2s" }, max_age = "12h",
    on = {
      ["delivery.StopMoved"] = function(event, ctx)
        local moved = event.payload
        local response = ctx:http { url = "http://127.0.0.1:8025/messages",
          json = { to = moved.driver, text = ("%s is now at %s"):format(moved.stop, moved.to.street) } }
        ctx:emit("delivery.DriverNotified", { stop = moved.stop, message = response.json.id })
      end,
    } },

  -- One row per event, so a replay does not charge twice.
  moontide.listener "redirect-fee" { delivery = "deferred", on = {
    ["delivery.StopMoved"] = function(event, ctx)
      ctx:upsert("fees", { event_id = event.id }, { cents = 250 * #event.payload.parcels })
    end,
  } },
}
