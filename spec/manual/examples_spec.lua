-- Runs the Lua and SQL examples of README.md and docs/ from the pages' own text.
--
-- Each file in cases/ maps the name of an example (see spec/support/manual.lua) to function(case, code).
-- The function supplies what the page omits, runs the code, and asserts the result that the page states.
local dialect = require "spec.support.dialect"
local manual = require "spec.support.manual"

local GROUPS = { "handlers" }

local function sorted_keys(map)
  local keys = {}
  for key in pairs(map) do keys[#keys + 1] = key end
  table.sort(keys)
  return keys
end

dialect.each(function(database)
  for _, group in ipairs(GROUPS) do
    local cases = require("spec.manual.cases." .. group)
    for _, name in ipairs(sorted_keys(cases)) do
      it("runs the example " .. name, function()
        local case = manual.case(database)
        finally(function() case:close() end)
        cases[name](case, manual.code(name))
      end)
    end
  end
end)
