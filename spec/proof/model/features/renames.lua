--- Renamed consumers keep their failed work, delivery ids, requests and associations
--- (docs/reference/rules/deployments.md).
local kit = require "kit"

local SCRIPT = [[
local function declare(kind, stem, options)
  options.retry, options.renamed_from = { attempts = 2, delay = "1s" }, $name > 0 and stem .. $name - 1 or nil
  return moontide[kind](stem .. $name)(options)
end
local function echo(stem)
  return function(event, ctx)
    assert(event.payload.name < $name, "attempt " .. ctx.attempt .. " of " .. ctx.delivery_id)
    ctx:emit("Delivered", { id = ctx.delivery_id }, { key = stem .. event.key })
  end
end
local function log(saga, cause, ctx)
  ctx:emit("Handled", { name = cause.payload.name or "timeout" }, { key = saga.id })
end
return {
  moontide.publisher "out" { to = "stdout:" },
  moontide.event_type "Job" { store = "typed", fields = { name = t.integer() } },
  declare("listener", "job", { delivery = "deferred", on = { Job = echo "job" } }),
  declare("listener", "mail", { start = "beginning", on_error = "dead_letter", on = { Opened = echo "mail" } }),
  declare("saga", "flow", { id = function(event) return event.key end, starts = { "Opened" }, restart = true,
    associations = { label = { value = moontide.by "label", events = { "Scanned" } } },
    on = { Scanned = log, Answered = log, Opened = function(saga)
      saga:associate("label", "of " .. saga.id)
      saga:request("out", "ask", {}, { timeout = "1h" })
    end },
    deadlines = { ask = log } }),
}]]

kit.script(SCRIPT, { name = 0 })
local host, ids, handled = kit.start(), {}, {}

---@param name integer
---@return table[] requests
local function leave_work(name)
  for i = 1, math.random(2, 4) do
    local key = name .. "-" .. i .. kit.word("part", name .. "-" .. i)
    kit.append(key, "Opened", { name = name })
    host:emit("Job", { name = name }, { key = key })
  end
  local requests = host:relay { failures = true }
  host:advance "1m"
  kit.run()
  for _, letter in ipairs(host:dead_letters()) do kit.add(ids, "mail" .. letter.key, letter.reason:match "%S+$") end
  for _, listed in ipairs(host:jobs { status = "failed" }) do
    local job = host:call("jobs.show", { id = listed.id }).jobs[1]
    kit.add(ids, "job" .. job.key, job.delivery_id)
    kit.has("a failed job", { attempts = 2, failed_at = host:now(), last_attempt_at = host:now(), type = "Job",
      created_at = kit.in_minutes(-1), listener = "job" .. name, payload = { name = name } }, job)
    for attempt = 1, 2 do
      local entry = job.errors[attempt]
      kit.same("an error of a job", { attempt, kit.in_minutes(attempt - 2), attempt .. " of " .. job.delivery_id },
        { entry.attempt, entry.at, entry.error:match "attempt (.*)" })
    end
  end
  return requests
end

---@param request table
local function answer(request)
  kit.append(request.key, "Answered", { name = "reply" }, { metadata = { command_id = request.id } })
end

for name = 1, 3 do
  local requests, paused = leave_work(name - 1), kit.maybe(true)
  if paused then host:pause("mail" .. name - 1) end
  kit.script(SCRIPT, { name = name })
  if kit.maybe(true) then host:reload() else host = kit.start() end
  kit.has("the state", { state_before = paused and "PAUSED" or "RUNNING" }, host:resume("mail" .. name))
  kit.has("the letters", { retried = #requests }, host:retry { consumer = "mail" .. name })
  kit.has("the jobs", { changed = #requests }, host:call("jobs.retry", { listener = "job" .. name }))
  for _, request in ipairs(requests) do
    kit.append("scanner", "Scanned", { name = "scan", label = "of " .. request.key })
    handled[request.key] = { "scan", kit.pick { "reply", "timeout" } }
    if handled[request.key][2] == "reply" then answer(request) end
  end
  host:advance "2h"
  host:run()
  kit.collect(requests, answer)
  host:run()
  kit.same("the delivery ids", ids, kit.emitted("Delivered", "id"))
  kit.same("the saga's handlers", handled, kit.emitted("Handled", "name"))
end
