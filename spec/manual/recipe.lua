-- Runs the commands of one section of the troubleshooting page or the repairs page, in the page's order.
--
-- A command is a line of an `sh` block, or the "$ " line of a `text` block. The rest of a `text` block must appear in
-- the output: "..." stands for any part of a line, and a number for any number.
local folder = require "spec.support.folder"
local manual = require "spec.support.manual"
local process = require "spec.support.process"

-- The keys are the pages' names in spec/support/manual.lua.
local PAGES = { troubleshooting = "docs/operate/troubleshooting.md",
  ["rules/repairs"] = "docs/reference/rules/repairs.md" }

local Recipe = {}
Recipe.__index = Recipe

local function patterns_of(excerpt)
  local patterns = {}
  for line in excerpt:gsub("\n +", " "):gmatch "[^\n]+" do
    patterns[#patterns + 1] = line:gsub("%.%.%.", "\1"):gsub("%p", "%%%0"):gsub("%d+", "%%d+"):gsub("\1", "[^\n]-")
  end
  return patterns
end

--- run([replacements]): runs the next command once, with some words replaced, and returns its output.
function Recipe:run(replacements)
  self.done = self.done + 1
  local line = self.steps[self.done].line:gsub("%w+", replacements or {}):gsub("^moontide", '"$MOONTIDE"')
  return manual.succeeds(self.app:shell(line, nil, { DATABASE_URL = self.app.db.url }))
end

--- shows(...): repeats the next command until its output has the page's excerpt and these patterns.
function Recipe:shows(...)
  local done, out = self.done, nil
  local patterns = patterns_of(self.steps[done + 1].excerpt or "")
  for _, pattern in ipairs { ... } do patterns[#patterns + 1] = pattern end
  return process.wait_until(function()
    self.done = done
    out = self:run()
    for _, pattern in ipairs(patterns) do
      if not out:find(pattern) then return false end
    end
    return out
  end, 120, function() return table.concat(patterns, "\n") .. "\nin\n" .. out end)
end

--- add_script(): saves the section's Lua example among the handlers.
function Recipe:add_script()
  self.app:write("handlers/repair.lua", manual.script(manual.code(self.example)))
end

function Recipe:finish()
  local step = self.steps[self.done + 1]
  if step then error("the spec did not run " .. step.line) end
end

local function find_section(heading)
  for page, path in pairs(PAGES) do
    local text = process.read_file(folder.source(path)) .. "\n#"
    local section = text:match("# " .. heading:gsub("%p", "%%%0") .. "\n(.-)\n#")
    if section then return section, page end
  end
  error("no page has the recipe " .. heading)
end

return function(app, heading)
  local section, page = find_section(heading)
  local steps = {}
  for language, block in section:gmatch "```(%a+)\n(.-)```" do
    if language == "sh" then
      for line in block:gmatch "[^\n]+" do steps[#steps + 1] = { line = line } end
    elseif language == "text" then
      local line, excerpt = assert(block:match "^%$ (.-)\n(.*)")
      steps[#steps + 1] = { line = line, excerpt = excerpt }
    end
  end
  return setmetatable({ app = app, example = page .. ": " .. heading, steps = steps, done = 0 }, Recipe)
end
