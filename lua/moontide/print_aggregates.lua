--- The text of `moontide close`.

---@type moontide.print.Subject
return {
  close = function(out, result)
    out:say('stream %s "%s" is %s', result.aggregate, result.id,
      result.changed and "closed" or "already closed: nothing changed")
  end,
}
