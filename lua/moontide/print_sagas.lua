--- The text of `moontide sagas`.

---@type moontide.print.Item[]
local COLUMNS = {
  { "saga", "type" }, "id", "state", { "started at", "begun_at" }, "completed at", "outcome",
  { "pending step", function(saga) return saga.step and ("%s (%s)"):format(saga.step, saga.step_state) end },
}

--- Adds a column of open problems if any of the sagas has one.
---@param sagas table[]
---@return moontide.print.Item[]
local function columns_of(sagas)
  local open = {}
  for _, saga in ipairs(sagas) do
    for _, p in ipairs(saga.problems or {}) do
      if not p.resolved_at then
        open[saga] = ("%s%s (%s)"):format(open[saga] and open[saga] .. ", " or "", p.step, p.problem)
      end
    end
  end
  local columns = { unpack(COLUMNS) }
  columns[#columns + 1] = next(open) and { "unresolved", function(saga) return open[saga] end } or nil
  return columns
end

--- A field with one line for each item of a list.
---@param label string
---@param describe fun(item: table): string
---@return moontide.print.Item
local function each(label, describe)
  return { label, function(saga)
    local lines = {}
    for i, item in ipairs(saga[label .. "s"] or {}) do lines[i] = describe(item) end
    return lines
  end }
end

local REQUESTS = { ["moontide:repair"] = "a repair", ["moontide:cancel"] = "a cancellation" }
local DONE = { retry = "resent", fresh = "replaced", confirm = "confirmed", cancel = "cancelled the saga during" }

---@param saga table
---@return string[]
local function operator_lines(saga)
  local lines = {}
  for _, step in ipairs(saga.steps) do
    for _, item in ipairs(step.operator or {}) do
      lines[#lines + 1] = ("%s %s the %s of step '%s'"):format(item.at, DONE[item.action],
        item.compensation and "compensation" or "command", step.step)
    end
  end
  for _, d in ipairs(saga.deadlines) do
    if REQUESTS[d.name] and d.failure_reason then
      lines[#lines + 1] = ("%s requested %s, which failed: %s"):format(d.due_at, REQUESTS[d.name], d.failure_reason)
    end
  end
  table.sort(lines)
  return lines
end

---@param p table
---@return string
local function problem_line(p)
  return ("%s %s: step '%s' %s (command %s); %s"):format(p.raised_at or "", p.problem, p.step, p.cause, p.command_id,
    p.resolved_at and ("resolved at %s: %s"):format(p.resolved_at, p.note or "")
    or p.remedy .. ", then run `moontide sagas resolve`")
end

---@param saga table
---@return string[]
local function result_lines(saga)
  local lines = {}
  for _, step in ipairs(saga.steps) do
    if step.result then
      lines[#lines + 1] = ("%s%s: %s"):format(step.step, step.round > 1 and ", round " .. step.round or "", step.result)
    end
  end
  return lines
end

local FIELDS = {
  { "saga", "type" }, "id", "state", { "started at", "begun_at" }, "completed at", "outcome",
  each("problem", problem_line),
  each("deadline", function(d) return ("%s, due at %s, %s"):format(d.name, d.due_at, d.status) end),
  each("association", function(a) return a.name .. "=" .. a.value .. (a.released and ", released" or "") end),
  { "operator", operator_lines }, { "result", result_lines }, "data", "revision", "instance", "id_namespace", "version",
}

--- A confirmation must not look like a reply.
---@param member string
---@param compensation boolean
---@return fun(step: table): string?
local function reply_time(member, compensation)
  return function(step)
    for _, item in ipairs(step.operator or {}) do
      if item.action == "confirm" and item.compensation == compensation then return "by an operator" end
    end
    return step[member]
  end
end

---@type moontide.print.Item[]
local STEP_COLUMNS = {
  "step", ">round", "state", { ">sends", function(step) return step.sends + step.compensation_sends end }, "sent at",
  { "answered", reply_time("answered_at", false) }, { "compensated", reply_time("compensated_at", true) },
  { "reply due at", "deadline_at" }, { "reason", "failure_reason" },
}

---@type moontide.print.Item
local MAY_HAVE_RUN = { "may have run", function(step)
  if step.may_have_run ~= nil then return step.may_have_run and "yes" or "no" end
end }

---@param outcome string
---@return moontide.print.Printer
local function ordered(outcome)
  return function(out, request)
    out:say("%sthe %s of step '%s' %s be %s by the host that owns the saga, or the next host to start",
      request.dry_run and "dry run: " or "", request.compensation and "compensation" or "command", request.step,
      request.dry_run and "would" or "will", outcome)
  end
end

--- Refusals are errors, so --quiet does not hide them.
---@param done string
---@param outcome string
---@return moontide.print.Printer
local function swept(done, outcome)
  return function(out, result)
    for _, refusal in ipairs(result.refusals) do out.write("refused: " .. out.safe(refusal.reason) .. "\n", true) end
    if not out:dry_run(result, columns_of(result.rows or {}), "saga", done) then
      out:say("%s %s", out:count(result.changed, "saga"), result.changed > 0 and outcome:format(done) or done)
    end
    if result.skipped > 0 then out:note("%s skipped: nothing to do", out:count(result.skipped, "saga")) end
    if result.refused > 0 then
      out:note("%s refused%s", out:count(result.refused, "saga"),
        result.refused > #result.refusals and ("; the first %s are listed"):format(out.grouped(#result.refusals)) or "")
    end
  end
end

local BY_HOST = "will be %s by a running host, or the next host to start"

---@type moontide.print.Subject
return {
  documents = { data = true, result = true },
  list = function(out, page)
    out:rows(page.sagas, columns_of(page.sagas), "no sagas")
    out:rest(page, page.sagas)
  end,
  show = function(out, saga)
    out:records({ saga }, FIELDS)
    if #saga.steps == 0 then return end
    out.write "\n"
    out:rows(saga.steps, STEP_COLUMNS)
    -- The ids have their own table, because the table of steps is already wide.
    out.write "\n"
    local columns = { "step", ">round", "command id", "compensation id" }
    for _, step in ipairs(saga.steps) do
      if step.may_have_run ~= nil then columns[5] = MAY_HAVE_RUN end
    end
    out:rows(saga.steps, columns)
  end,
  retry = function(out, request) ordered(out.argument "fresh" and "built again and sent" or "resent")(out, request) end,
  cancel = function(out, request)
    local saga = ("saga '%s' of type '%s'"):format(out.argument "id", out.argument "type")
    if request.changed == 0 then return out:say("%s has already failed or been cancelled: nothing changed", saga) end
    out:say("%s%s %s be cancelled by the host that owns it, or the next host to start",
      request.dry_run and "dry run: " or "", saga, request.dry_run and "would" or "will")
  end,
  confirm = ordered "marked as done",
  resolve = function(out, result)
    local saga = ("saga '%s' of type '%s'"):format(out.argument "id", out.argument "type")
    if result.changed == 0 then return out:say("%s has no open problem: nothing changed", saga) end
    out:say("%s%s of %s %s", result.dry_run and "dry run: " or "", out:count(result.problems, "problem"), saga,
      result.dry_run and "would be resolved" or "resolved")
  end,
  resolve_many = swept("resolved", "%s"),
  retry_many = swept("retried", BY_HOST),
  cancel_many = swept("cancelled", BY_HOST),
  delete_many = swept("deleted", "%s; staged messages stay in the outbox"),
  delete = function(out, saga)
    out:say("%ssaga '%s' of type '%s' %s, with %s and %s of step history", saga.dry_run and "dry run: " or "",
      saga.id, saga.type, saga.dry_run and "would be deleted" or "deleted", out:count(saga.deadlines, "deadline"),
      out:count(saga.steps, "row"))
    if not saga.outbox then
      out:say "its staged messages stay in the outbox"
    elseif saga.outbox > 0 then
      out:say("%s in the outbox, not sent yet, %s; moontide outbox lists staged messages",
        out:count(saga.outbox, "message"), saga.outbox > 1 and "stay" or "stays")
    end
  end,
}
