--- Carries the state of an aggregate from the sandbox to a spec if JSON cannot hold it. The flat
-- form lists every table as pairs of key and value. A table in a pair is written as { index }.
local moontide = require "moontide"

local flat_tables = {}

---@param a any
---@param b any
---@return boolean
local function precedes(a, b)
  if type(a) ~= type(b) then return type(a) < type(b) end
  if type(a) == "number" then return a < b end
  return tostring(a) < tostring(b)
end

--- A value that is not data, such as a function, becomes its description.
---@param state table
---@return table[]
function flat_tables.flatten(state)
  local tables, index_of, flat = { state }, { [state] = 1 }, {}
  local function item(value)
    if type(value) == "table" then
      if not index_of[value] then tables[#tables + 1], index_of[value] = value, #tables + 1 end
      return { index_of[value] }
    elseif pcall(moontide.json.encode, value) then
      return value
    end
    return { [type(value) == "number" and "number" or "text"] = tostring(value):gsub("[%z\128-\255]", "?") }
  end
  for i, source in ipairs(tables) do
    local keys = {}
    for key in pairs(source) do keys[#keys + 1] = key end
    table.sort(keys, precedes)
    flat[i] = moontide.array()
    for k, key in ipairs(keys) do flat[i][k] = { item(key), item(source[key]) } end
  end
  return flat
end

---@param flat table[]
---@return table
function flat_tables.restore(flat)
  local tables = {}
  for i = 1, #flat do tables[i] = {} end
  local function value_of(item)
    if type(item) ~= "table" then return item end
    return item.text or item.number and tonumber(item.number) or tables[item[1]]
  end
  for i, list in ipairs(flat) do
    for _, pair in ipairs(list) do tables[i][value_of(pair[1])] = value_of(pair[2]) end
  end
  return tables[1]
end

return flat_tables
