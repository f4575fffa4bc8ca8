--- The text of `moontide outbox`.
local p = require "moontide.print"

local COLUMNS = { "publisher", "type", { "key", "ordering_key" }, "status", p.age "created_at", "event id" }
local FOREIGN_COLUMNS = { { "row", "id" }, "publisher", "status", ">attempts", "last error" }

---@type moontide.print.Item[]
local FIELDS = {
  "publisher", "type", "event id", "status", "ordering key", "tenant id", "execution id", "correlation id",
  "causation id", "metadata", "occurred at", { "staged at", "created_at" },
  { "due at", function(message) return message.status == "scheduled" and message.available_at end },
  "published at", "last error", { "payload", function(message) return message.payload or "null" end },
}

---@param outcome string
---@param planned string the outcome in a dry run
---@return moontide.print.Printer
local function changed(outcome, planned)
  return function(out, result)
    if out:dry_run(result, out.argument "from" and FOREIGN_COLUMNS or COLUMNS, "message", planned) then return end
    if result.changed == 0 then
      return out:say("no %s message matches: nothing changed", out.argument "status" or "parked")
    end
    out:say("%s %s", out:count(result.changed, "message"), outcome)
  end
end

---@type moontide.print.Subject
return {
  documents = { payload = true, metadata = true },
  list = function(out, page)
    if out.argument "from" then
      out:rows(page.messages, FOREIGN_COLUMNS)
    else
      out:rows(page.messages, COLUMNS, "no staged messages")
    end
    out:rest(page, page.messages)
  end,
  show = function(out, page) out:records(page.messages, FIELDS, 16) end,
  retry = changed("pending again", "made pending"),
  delete = changed("deleted", "deleted"),
  pause = p.switched("publisher", "paused"),
  resume = p.switched("publisher", "running"),
}
