--- The text of `moontide dead-letters`.
local p = require "moontide.print"

---@type moontide.print.Item[]
local COLUMNS = {
  "consumer", ">position", { "key", function(letter) return letter.unresolved and "?" or letter.key end },
  "type", "status", ">failures", p.age "recorded_at", p.failure("reason", "reason"),
}

--- A field of the stored message, which may be unreadable.
---@param label string
---@param read fun(message: table): any
---@return moontide.print.Item
local function of_message(label, read)
  return { label, function(letter) return letter.message and read(letter.message) end }
end

---@type moontide.print.Item[]
local FIELDS = {
  { "consumer", function(letter) return ("%s '%s'"):format(letter.consumer_type, letter.consumer) end },
  { "position", function(letter) return ("%s of topic '%s'"):format(tostring(letter.position), letter.topic) end },
  { "key", function(letter) return letter.unresolved and "(its keys are unknown)" or letter.key end },
  "type",
  { "status", function(letter, out) return letter.status .. ", " .. out:count(letter.failures, "failure") end },
  { "next retry", "next_retry_at" },
  { "error", function(letter, out)
    return out:failure(letter.reason) or "none: it is waiting for an earlier message"
  end },
  p.STACK_TRACE, "recorded at", { "row", "id" },
  { "message", function(letter) return letter.message and letter.message.id or "the stored copy is unreadable" end },
  of_message("stream", function(m)
    local stream = ((m.aggregate_type or "") ~= "" and m.aggregate_type .. " " or "") .. (m.aggregate_id or "")
      .. (tonumber(m.sequence) >= 0 and ", sequence " .. tostring(m.sequence) or "")
    return stream ~= "" and stream
  end),
  of_message("occurred at", function(m) return m.occurred_at end),
  of_message("payload", function(m) return m.payload or "null" end),
  of_message("metadata", function(m) return m.metadata end),
}

---@param member "retried"|"deleted"
---@param outcome string
---@return moontide.print.Printer
local function changed(member, outcome)
  return function(out, result)
    if out:dry_run(result, COLUMNS, "message", member) then return end
    if #result.consumers == 0 then out:say "no message matches: nothing changed" end
    for _, c in ipairs(result.consumers) do
      local stopped = (c.state == "PAUSED" or c.state == "HALTED") and c.state:lower()
      out:say("%s '%s': %s %s%s%s%s", c.type, c.consumer, out:count(c[member], "message"), outcome,
        c.due and (", %d %s already due"):format(c.due, c.due == 1 and "is" or "are") or "",
        c.waiting and (", %d only wait%s for an earlier message"):format(c.waiting, c.waiting == 1 and "s" or "") or "",
        stopped and ("; it is %s, so run moontide resume to continue"):format(stopped) or "")
    end
  end
end

---@type moontide.print.Subject
return {
  documents = { payload = true, metadata = true },
  list = function(out, page)
    out:rows(page.messages, COLUMNS, "no undelivered messages")
    out:rest(page, page.messages)
  end,
  show = function(out, page)
    out:records(page.messages, FIELDS)
    out:rest(page, page.messages)
  end,
  retry = changed("retried", "will be retried"),
  delete = changed("deleted", "deleted and skipped"),
}
