-- Jobs in each status, schedules and messages. The failures end at 12:30.
local m = require "moontide"

local function broken(ctx) return ctx:now() < "2020-01-01T12:30" end
local function post(ctx, path, n) return ctx:http { url = "http://service.invalid/" .. path, json = { n = n } } end

local TASKS = {
  fail = function(ctx) error("unlucky " .. ctx.delivery_id) end,
  refuse = function() error(m.permanent "never") end,
  mimic = function() error(m.permanent "conflict: postponed, wait 3; requests that had succeeded: 7") end,
  snooze = function() m.snooze "1h" end,
  token = function(ctx) post(ctx, "token") end,
}

local function work(event, ctx)
  local n = event.payload.n
  if broken(ctx) and TASKS[n] then TASKS[n](ctx) end
  if n == "token" then post(ctx, "job", "down") end
  if n == "hang" then post(ctx, "job", "hang") end
  if n == "lock" then ctx:update "UPDATE tallies SET n = n + 1 WHERE name = 'locked'" end
  ctx:emit("task.Done", { value = event.type .. " " .. n .. " " .. ctx.delivery_id })
end

local function give_up(event, failure, ctx)
  if event.payload.n == "refuse" then error "no apology" end
  while event.payload.n == "spin" and broken(ctx) do end -- the recording kills the host here
  ctx:emit("task.Abandoned", { value = event.payload.n .. " " .. failure.class })
end

local declarations = {
  m.schedule "hourly" { every = "1h", emit = "clock.Struck", missed = "all" },
  m.schedule "nightly" { cron = "0 3 * * *", zone = "Europe/Oslo", emit = "clock.Struck", payload = { n = 1 } },

  m.publisher "post" { retry = { attempts = 1 }, to = function(message)
    if message.payload.n == "refused" and not m.config.fixed then error "no such address" end
    print(m.json.encode { type = message.type, id = message.id })
  end },
  m.listener "counter" { start = "beginning", on = {
    ["post.Wanted"] = function(event, ctx)
      ctx:publish("post", "post.Send", event.payload, { after = event.payload.after })
    end,
    ["task.Withdrawn"] = function(event, ctx) ctx:cancel_jobs(event.key) end,
  } },
}

local function declare(name, event_type, options)
  options.delivery, options.on = "deferred", { [event_type] = work }
  table.insert(declarations, m.event_type(event_type) { store = "typed", fields = { n = m.types.text() } })
  table.insert(declarations, m.listener(name)(options))
end

declare("tasks", "task.Due", { retry = { attempts = 1 } })
declare("resting", "task.Paused", {})
declare("ordered", "task.Ordered", { ordered = true, retry = { attempts = 1 } })
declare("retried", "task.Retried", { retry = { attempts = 4, delay = "1h", max_delay = "1h", jitter = 0 } })
declare("watched", "task.Watched", { retry = { attempts = 1 }, on_failed = give_up })
declare("urgent", "task.Urgent", { max_age = "1m", on_failed = give_up })

return declarations
