-- Selects the declaration under test from the list that a script returns.
local raise = require("moontide.testing_support").raise

---@param list table
---@param kinds table<string, boolean>
---@param path string the indexes that lead to `list`
---@param found { declaration: table, path: string }[]
local function collect(list, kinds, path, found)
  for i, item in ipairs(list) do
    local place = ("%s[%d]"):format(path, i)
    if type(item) == "table" and kinds[item.kind] then
      found[#found + 1] = { declaration = item, path = place }
    elseif type(item) == "table" then
      collect(item, kinds, place, found)
    end
  end
end

--- Extends `test`, whose first argument is a declaration, to lists that have one declaration of these kinds.
---@param test function
---@param kinds table<string, boolean>
---@return function
return function(test, kinds)
  return function(given, ...)
    local found, choices = {}, {}
    if type(given) == "string" then raise 'pass the declaration instead of its name, as in require "handlers.FILE"' end
    if type(given) == "table" then collect(given, kinds, "list", found) end
    for i, each in ipairs(found) do choices[i] = ("%s for '%s'"):format(each.path, each.declaration.name) end
    if #found > 1 then raise("the list has several such declarations; pass " .. table.concat(choices, " or ")) end
    -- A tail call keeps the spec's line in the errors of `test`.
    return test(found[1] and found[1].declaration or given, ...)
  end
end
