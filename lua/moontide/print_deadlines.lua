--- The text of `moontide deadlines`.
local p = require "moontide.print"

local FIRING = "; the host that owns the saga, or the next host to start, does the firing"
local ADVICE = "the saga would wait forever without it; use `moontide sagas retry TYPE ID` to resend the pending "
  .. "command, or `moontide sagas confirm TYPE ID STEP` to mark it as done"
local EPOCH = "1970-01-01T00:00:00.000000Z" -- null in the JSON

--- "in 5 min 0 s" or "3.0 s ago".
---@param out moontide.print.Out
---@param time string
---@return string
local function relative(out, time)
  local age = out.age(time)
  return age < 0 and "in " .. out.duration(-age) or out.duration(age) .. " ago"
end

---@type moontide.print.Item[]
local COLUMNS = {
  { "saga", "saga_type" }, { "id", "saga_id" }, { "deadline", "name" },
  { "due at", function(d) return d.due_at or EPOCH end },
  { ">due", function(d, out) return relative(out, d.due_at or EPOCH) end },
  "status", ">attempts", p.failure("reason", "failure_reason"),
}

---@type moontide.print.Item[]
local FIELDS = {
  { "saga", "saga_type" }, { "id", "saga_id" }, { "deadline", "name" },
  { "due at", function(d, out) return (d.due_at or EPOCH) .. ", " .. relative(out, d.due_at or EPOCH) end },
  { "status", function(d, out) return d.status .. ", " .. out:count(d.attempts, "attempt") end },
  { "next retry", function(d, out)
    return d.next_retry_at and d.next_retry_at ~= d.due_at and d.next_retry_at .. ", " .. relative(out, d.next_retry_at)
  end },
  p.failure("error", "failure_reason"), p.STACK_TRACE,
  { "payload", function(d) return d.payload or "null" end }, "metadata",
  "partition", { "instance", "instance_id" }, { "row", "id" },
}

---@param planned string the outcome in a dry run
---@param matches string
---@param outcome fun(count: number): string
---@return moontide.print.Printer
local function changed(planned, matches, outcome)
  return function(out, result)
    if out:dry_run(result, COLUMNS, "deadline", planned) then return end
    if result.changed + result.dead_letters + result.of_host == 0 then
      out:say("no %s matches: nothing changed", matches)
    end
    if result.changed > 0 then out:say("%s %s", out:count(result.changed, "deadline"), outcome(result.changed)) end
    if result.dead_letters > 0 then
      out:say("%s skipped; use moontide deadlines retry", out:count(result.dead_letters, "dead letter"))
    end
    if result.of_host > 0 then out:say("%s skipped (internal): %s", out:count(result.of_host, "deadline"), ADVICE) end
  end
end

---@type moontide.print.Subject
return {
  documents = { payload = true, metadata = true },
  list = function(out, page)
    out:rows(page.deadlines, COLUMNS, "no deadlines")
    out:rest(page, page.deadlines)
  end,
  show = function(out, page)
    out:records(page.deadlines, FIELDS)
    out:rest(page, page.deadlines)
  end,
  fire = changed("made due", "future deadline",
    function(n) return (n == 1 and "is" or "are") .. " due now" .. FIRING end),
  retry = changed("reset for retry", "deadline", function() return "reset for retry" .. FIRING end),
  delete = changed("deleted", "deadline", function() return "deleted" end),
}
