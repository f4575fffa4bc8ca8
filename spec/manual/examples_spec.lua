-- Runs the Lua and SQL examples of README.md and docs/ from the pages' own text.
--
-- Each file in cases/ maps the name of an example (see spec/support/manual.lua) to function(case, code).
-- The function supplies what the page omits, runs the code, and asserts the result that the page states.
-- A function runs on SQLite. An example that uses SQL has `manual.everywhere`, or a table of functions by dialect.
local dialect = require "spec.support.dialect"
local lfs = require "lfs"
local manual = require "spec.support.manual"

local function sorted_keys(map)
  local keys = {}
  for key in pairs(map) do keys[#keys + 1] = key end
  table.sort(keys)
  return keys
end

local cases = {}
for file in lfs.dir "spec/manual/cases" do
  local group = file:match "^(.*)%.lua$"
  for name, run in pairs(group and require("spec.manual.cases." .. group) or {}) do
    assert(cases[name] == nil, name)
    cases[name] = type(run) == "table" and run or { sqlite = run }
  end
end

local function missing(wanted, present)
  local names = {}
  for _, name in ipairs(sorted_keys(wanted)) do
    if not present[name] then names[#names + 1] = name end
  end
  return names
end

describe("the manual", function()
  it("has a case in spec/manual/cases for every example", function()
    assert.same({}, missing(manual.examples, setmetatable({}, { __index = function(_, name)
      return cases[name] or manual.openings[name]
    end })))
  end)

  it("has an example for every case", function()
    assert.same({}, missing(cases, manual.examples))
  end)

  it("is searched for indented and repeated examples too", function()
    assert.same({ { name = "p: A", code = "a()\n", opens = true },
      { name = "p: A (2)", code = "  b\n", opens = true } },
      manual.parse("p", "# A\n```sh\n# comment\n```\n```lua\na()\n```\n1. Step\n  ```sql\n  b\n  ```\n"))
  end)
end)

dialect.each(function(database)
  for _, name in ipairs(sorted_keys(cases)) do
    local run = cases[name][database.sql_dialect:match "%a+"]
    if run then
      it("runs the example " .. name .. " #wide", function()
        local case = manual.case(database)
        finally(function() case:close() end)
        run(case, manual.code(name))
      end)
    end
  end
end)
