--- The text of `moontide jobs`.
local p = require "moontide.print"

local ERROR_BYTES = 100
local WAITS_FOR = { key = "an earlier job with the same key", on_failed = "on_failed" }

--- The creation time of a scheduled job is its due time.
---@param job table
---@return boolean
local function is_scheduled(job) return job.next_attempt_at == job.created_at end

---@type moontide.print.Item[]
local COLUMNS = {
  "id", "listener", "type", "key", "status", ">attempts",
  { ">age", function(job, out)
    local age = out.age(job.created_at)
    return age < 0 and is_scheduled(job) and "due in " .. out.duration(-age) or out.duration(math.max(age, 0))
  end },
  { "last error", function(job, out)
    local text = job.last_error or ""
    if #text <= ERROR_BYTES then return out:failure(text) end
    -- Drops the character that the limit would split.
    return out:failure(text:sub(1, ERROR_BYTES + 1):gsub("[^\128-\191][\128-\191]*$", "") .. "...")
  end },
}

---@type moontide.print.Item
local PAYLOAD = { "payload", function(event) return event.payload or not event.payload_error and "null" end }

---@type moontide.print.Item[]
local FIELDS = {
  "listener", "status",
  { "waits for", function(job) return WAITS_FOR[job.waits_for] end },
  { "priority", function(job) return job.priority ~= 0 and job.priority end },
  "unique", "attempts", p.failure("last error", "last_error"), p.STACK_TRACE,
  { "error", function(job)
    local lines = {}
    for i, e in ipairs(job.errors) do lines[i] = ("attempt %s  %s  %s"):format(e.attempt, e.at, e.error) end
    return lines
  end },
  { "due at", function(job) return is_scheduled(job) and job.created_at end },
  { "created at", function(job) return not is_scheduled(job) and job.created_at end },
  "retried at", { "last attempt", "last_attempt_at" },
  { "next attempt", function(job) return not is_scheduled(job) and job.next_attempt_at end },
  "lease until", "failed at", "completed at",
  "type", "event id", "key", "occurred at", "metadata", PAYLOAD, { "unreadable", "payload_error" },
}

---@param outcome string
---@return moontide.print.Printer
local function changed(outcome)
  return function(out, result)
    if out:dry_run(result, COLUMNS, "job", outcome) then return end
    if result.changed == 0 and not out.argument "status" then
      return out:say "no failed job matches: nothing changed; --status selects other jobs"
    end
    out:say("%s %s", out:count(result.changed, "job"), outcome)
  end
end

---@type moontide.print.Subject
return {
  documents = { payload = true, metadata = true },
  list = function(out, page)
    out:rows(page.jobs, COLUMNS, out.argument "text" and "no jobs have this text; --payload searches payloads"
      or out.argument "status" and "no jobs" or "no jobs; --status done lists completed ones")
    out:rest(page, page.jobs)
  end,
  show = function(out, page) out:records(page.jobs, FIELDS) end,
  events = function(out, page)
    out:records(page.events,
      { { "event id", "id" }, "key", "occurred at", "metadata", PAYLOAD, { "unreadable", "payload_error" } })
    if #page.events == 0 then out:note "no events" end
    out:rest(page, page.events)
  end,
  retry = changed "queued",
  delete = changed "deleted",
  replay = function(out, result)
    local columns = { "event id", "type", "key", { "completed job", "id" } }
    if not out:dry_run(result, columns, "job", "queued") then out:say("%s queued", out:count(result.changed, "job")) end
    if not result.cancelled then return end
    local cancelled = out:count(result.cancelled, "cancelled job")
    if out.argument "skip_cancelled" then return out:note("the replay leaves out %s", cancelled) end
    out:note("the replay includes %s; --skip-cancelled leaves such jobs out", cancelled)
  end,
  pause = function(out) out:say("listener '%s' is paused", out.argument "listener") end,
  resume = function(out) out:say("listener '%s' is running", out.argument "listener") end,
  check = function(out, result)
    out:say("the tables fit the declarations; %s checked", out:count(result.checked, "job"))
  end,
  migration = function(out, result) out.write(result.sql ~= "" and result.sql or "-- No table needs a change.\n") end,
}
