--- The text of `moontide job-requests`.
local p = require "moontide.print"

---@type moontide.print.Item[]
local COLUMNS = {
  "id", "type", "status",
  { ">age", function(request, out) return out.duration(math.max(out.age(request.requested_at), 0)) end },
  p.failure("error", "last_error"),
}

---@param outcome string
---@return moontide.print.Printer
local function changed(outcome)
  return function(out, result)
    if out:dry_run(result, COLUMNS, "job request", outcome) then return end
    out:say("%s %s", out:count(result.changed, "job request"), outcome)
  end
end

---@type moontide.print.Subject
return {
  list = function(out, page)
    out:rows(page.requests, COLUMNS, "no job requests")
    out:rest(page, page.requests)
  end,
  show = function(out, request)
    out:records({ request },
      { "id", "type", "status", "requested at", p.failure("error", "last_error"), "options", "payload" })
  end,
  retry = changed "made pending",
  delete = changed "deleted",
}
