--- The text of `moontide plan`.

---@type moontide.print.Subject
return {
  report = function(out, plan)
    for _, c in ipairs(plan.changes) do
      local verdict = c.start == c.reload and c.start or ("start: %s, reload: %s"):format(c.start, c.reload)
      out.write(out.safe(("%s (%s): %s"):format(c.change, verdict, c.message)) .. "\n")
    end
    out:note("%s; the scripts %s", #plan.changes == 0 and "no changes" or out:count(#plan.changes, "finding"),
      plan.deployable and "can be deployed" or "cannot be deployed as they are")
  end,
}
