--- The text of `moontide topics`.

---@type moontide.print.Item[]
local COLUMNS = {
  "topic",
  { "state", function(t) return t.off_since and "off, not emptied" or t.filled and "on" or "on, being filled" end },
  { "since", function(t) return t.off_since or t.on_since end },
}

---@type moontide.print.Subject
return {
  list = function(out, topics) out:rows(topics, COLUMNS, "no read model topic is on") end,
  off = function(out, result)
    out:say("topic '%s' is off%s", result.topic,
      result.changed and "; removed: " .. out:count(result.deleted, "message") or ": nothing changed")
  end,
}
