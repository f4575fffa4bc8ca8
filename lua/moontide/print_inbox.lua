--- The text of `moontide inbox`.
local p = require "moontide.print"

local COLUMNS = { "id", "inbox", p.age "received_at", { ">bytes", "size" }, "reason" }

--- Reads a member that is in Base64 unless it is text.
---@param member string
---@return fun(row: table, out: moontide.print.Out): string?
local function bytes(member)
  return function(row, out)
    local encoded = row[member .. "_base64"]
    return encoded and out.base64(encoded) or row[member]
  end
end

---@type moontide.print.Item[]
local FIELDS = {
  "id", "inbox", "received at", "reason", p.STACK_TRACE, { "position", bytes "position" }, { "key", bytes "key" },
  { "header", function(letter, out)
    local lines = {}
    for i, header in ipairs(letter.headers) do
      lines[i] = (bytes "name"(header, out) or "") .. ": " .. (bytes "value"(header, out) or "")
    end
    return lines
  end },
  { "tombstone", function(letter) return letter.tombstone and "yes" end },
  { "body", bytes "body" },
}

---@type moontide.print.Subject
return {
  list = function(out, page)
    out:rows(page.dead_letters, COLUMNS, "no dead letters")
    out:rest(page, page.dead_letters)
  end,
  show = function(out, letter) out:records({ letter }, FIELDS) end,
  retry = function(out, result)
    if out:dry_run(result, COLUMNS, "dead letter", "retried") then return end
    out:say("%s accepted%s", out:count(result.changed, "dead letter"),
      result.refused > 0 and (", %d refused again; moontide inbox shows why"):format(result.refused) or "")
  end,
  delete = function(out, result)
    if out:dry_run(result, COLUMNS, "dead letter", "deleted") then return end
    out:say("%s deleted", out:count(result.changed, "dead letter"))
  end,
  pause = p.switched("inbox", "paused"),
  resume = p.switched("inbox", "running"),
}
