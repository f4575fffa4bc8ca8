-- The line diff of `moontide releases diff`.
local line_diff = require "moontide.line_diff"

--- Applies hunks to a text whose lines all end with a line break.
---@param text string
---@param hunks string
---@return string
local function patch(text, hunks)
  local lines, out, at = {}, {}, 0
  for line in text:gmatch "[^\n]*\n" do lines[#lines + 1] = line end
  for mark, rest in hunks:gmatch "(.)([^\n]*\n)" do
    if mark == "@" then
      local first, count, new_first, new_count = rest:match "^@ %-(%d+),(%d+) %+(%d+),(%d+) @@"
      for i = at + 1, first - math.min(count, 1) do out[#out + 1], at = lines[i], i end
      assert.equal(#out, new_first - math.min(new_count, 1))
    else
      if mark ~= "+" then
        at = at + 1
        assert.equal(lines[at], rest)
      end
      if mark ~= "-" then out[#out + 1] = rest end
    end
  end
  return table.concat(out) .. table.concat(lines, "", at + 1)
end

---@param count integer
---@param line fun(i: integer): string|integer
---@return string
local function text_of(count, line)
  local lines = {}
  for i = 1, count do lines[i] = line(i) .. "\n" end
  return table.concat(lines)
end

describe("a line diff", function()
  it("turns one text into the other", function()
    math.randomseed(1)
    for _ = 1, 500 do
      local before = text_of(math.random(0, 30), function() return math.random(4) end)
      local after = before:gsub("%d\n", function(line) return ({ "", "5\n", line .. "1\n" })[math.random(12)] end)
      assert.equal(after, patch(before, line_diff(before, after)))
      assert.equal(before, patch(after, line_diff(after, before)))
    end
  end)

  it("shows only the lines near a change", function()
    local after = text_of(5000, function(i) return i == 2500 and "x" or i end)
    assert.equal("@@ -2497,7 +2497,7 @@\n 2497\n 2498\n 2499\n-2500\n+x\n 2501\n 2502\n 2503\n",
      line_diff(text_of(5000, tostring), after))
  end)

  it("replaces a text that has changed everywhere", function()
    local before, after = text_of(900, tostring), text_of(900, function(i) return -i end)
    assert.equal(after, patch(before, line_diff(before, after)))
  end)

  it("marks a missing line break", function()
    assert.equal("@@ -1,1 +1,1 @@\n-a\n\\ No newline at end of file\n+a\n", line_diff("a", "a\n"))
  end)
end)
