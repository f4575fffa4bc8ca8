--- The text of `moontide plan`.

local GRAVITY = { allow = 0, warn = 1, rebuild = 1, halt = 2, accept = 2, refuse = 3 }

---@type moontide.print.Subject
return {
  report = function(out, plan)
    local gravest = 0
    for _, c in ipairs(plan.changes) do
      local verdict = c.start == c.reload and c.start or ("start: %s, reload: %s"):format(c.start, c.reload)
      local code, gravity = "plan/" .. c.change, math.max(GRAVITY[c.start], GRAVITY[c.reload])
      -- After statements to run, the code is a SQL comment, as in plan_append_code.
      local message = c.message .. (c.message:find ";$" and " --" or "")
      out.write(out.safe(("%s (%s): %s [%s]"):format(c.change, verdict, message, code)) .. "\n")
      if gravity > gravest then out.code, gravest = code, gravity end
    end
    out:note("%s; the scripts %s", #plan.changes == 0 and "no changes" or out:count(#plan.changes, "finding"),
      plan.deployable and "can be deployed" or "cannot be deployed as they are")
  end,
}
