--- Compares two texts line by line. Not part of the interface for scripts or specs.

local CONTEXT = 3
-- The search needs the square of this in memory. Texts that differ more are shown as replaced.
local EDITS_MAX = 1000

---@param text string
---@return string[] lines with their line breaks
local function split(text)
  local lines = {}
  for line in text:gmatch "[^\n]*\n?" do
    if line ~= "" then lines[#lines + 1] = line end
  end
  return lines
end

--- The first `x` lines of one text and `y` of the other, which end with a run of equal lines.
---@class moontide.line_diff.Path
---@field x integer
---@field y integer
---@field equal integer the length of that run
---@field before? moontide.line_diff.Path

--- Finds the path with the fewest edits, as in Myers, "An O(ND) Difference Algorithm".
---@param a string[]
---@param b string[]
---@return moontide.line_diff.Path
local function search(a, b)
  local furthest = {} ---@type table<integer, moontide.line_diff.Path> by x - y
  for edits = 0, EDITS_MAX do
    for k = -edits, edits, 2 do
      local left, above = furthest[k - 1], furthest[k + 1]
      local removes = left and (not above or left.x >= above.x)
      local before = removes and left or above
      local from = before and before.x + (removes and 1 or 0) or 0
      local x = from
      while a[x + 1] and a[x + 1] == b[x - k + 1] do x = x + 1 end
      furthest[k] = { x = x, y = x - k, equal = x - from, before = before }
      if x == #a and x - k == #b then return furthest[k] end
    end
  end
  return { x = #a, y = #b, equal = 0 }
end

---@param a string[]
---@param b string[]
---@return string[] lines of both, each after " ", "-" or "+"
local function merge(a, b)
  local runs, lines, x, y = {}, {}, 0, 0
  local path = search(a, b) ---@type moontide.line_diff.Path?
  while path do
    if path.equal > 0 or #runs == 0 then runs[#runs + 1] = path end
    path = path.before
  end
  for r = #runs, 1, -1 do
    local run = runs[r]
    for i = x + 1, run.x - run.equal do lines[#lines + 1] = "-" .. a[i] end
    for i = y + 1, run.y - run.equal do lines[#lines + 1] = "+" .. b[i] end
    for i = run.x - run.equal + 1, run.x do lines[#lines + 1] = " " .. a[i] end
    x, y = run.x, run.y
  end
  return lines
end

---@param passed integer the lines before a hunk
---@param count integer
---@return string
local function range(passed, count)
  return ("%d,%d"):format(passed + math.min(count, 1), count)
end

--- Returns the hunks of a unified diff, without the lines that name the files.
---@param before string
---@param after string
---@return string
return function(before, after)
  local lines, shown, out = merge(split(before), split(after)), {}, {}
  for i, line in ipairs(lines) do
    if line:sub(1, 1) ~= " " then
      for near = i - CONTEXT, math.min(i + CONTEXT, #lines) do shown[near] = true end
    end
  end
  local x, y, hunk = 0, 0, nil
  for i, line in ipairs(lines) do
    if shown[i] and not hunk then
      out[#out + 1] = ""
      hunk = { at = #out, x = x, y = y }
    end
    if line:sub(1, 1) ~= "+" then x = x + 1 end
    if line:sub(1, 1) ~= "-" then y = y + 1 end
    if hunk then
      out[#out + 1] = line:sub(-1) == "\n" and line or line .. "\n\\ No newline at end of file\n"
      if not shown[i + 1] then
        out[hunk.at] = ("@@ -%s +%s @@\n"):format(range(hunk.x, x - hunk.x), range(hunk.y, y - hunk.y))
        hunk = nil
      end
    end
  end
  return table.concat(out)
end
