--- The text of `moontide releases`.

local DIGEST_SHOWN = 8 -- as SCRIPT_VERSION_SHOWN

---@type moontide.print.Item[]
local COLUMNS = {
  ">deployment",
  { "release", function(r) return r.release:sub(1, DIGEST_SHOWN) end },
  { "state", function(r) return r.current and "current" or not r.stored and "not stored" or nil end },
  "deployed at", "origin", "machine", "changes",
}

--- Prints source text, and escapes only the characters that could control a terminal.
---@param out moontide.print.Out
---@param text string
local function write_source(out, text)
  out.write((text:gsub("[^\t\n]+", function(part)
    return part:sub(-1) == "\r" and out.safe(part:sub(1, -2)) .. "\r" or out.safe(part)
  end)))
end

---@type moontide.print.Subject
return {
  list = function(out, page)
    out:rows(page.releases, COLUMNS, "no deployments")
    if page.next then out:note("the last %d; --limit or --before %d shows more", #page.releases, page.next) end
  end,
  show = function(out, release)
    if out.argument "file" then return write_source(out, release.files[1].text or "") end
    out:records({ release }, { "deployment", "release", COLUMNS[3], "deployed at", "origin", "machine", "changes" })
    out.write "\n"
    out:rows(release.files, { { "file", "name" }, ">bytes" })
  end,
  diff = function(out, release)
    for _, file in ipairs(release.files) do
      write_source(out, ("--- %s\n+++ %s\n%s"):format(file.change == "added" and "/dev/null" or "a/" .. file.name,
        file.change == "removed" and "/dev/null" or "b/" .. file.name, file.diff))
    end
    out:note("release %s differs from %s in %s", release.release:sub(1, DIGEST_SHOWN),
      release.previous and release.previous.release:sub(1, DIGEST_SHOWN) or "an empty one",
      out:count(#release.files, "file"))
  end,
}
