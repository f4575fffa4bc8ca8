--- Writes the JSON of the OpenAPI document. Unlike moontide.json, it keeps a readable order of the members.

local M = {}

local LIST, MAP, RAW = {}, {}, {}

-- The order of the keys of plain tables. Other keys follow alphabetically.
local RANK = {}
for key in ([[openapi info title version servers components securitySchemes paths get post operationId summary tags
  security parameters requestBody responses 200 name in type description properties required]]):gmatch "%S+" do
  RANK[#RANK + 1] = key
  RANK[key] = #RANK
end

--- Marks a table as an array, even if it is empty.
---@param items? any[]
---@return any[]
function M.list(items) return setmetatable(items or {}, LIST) end

--- A value that is JSON already.
---@param text string
---@return table
function M.raw(text) return setmetatable({ text }, RAW) end

--- An object that keeps its members in the order of `put`.
---@param separator? string between members
---@return table
function M.map(separator) return setmetatable({ separator = separator }, MAP) end

---@param map table
---@param key string
---@param value any
function M.put(map, key, value) map[#map + 1] = { key, value } end

---@param character string
---@return string
local function escape(character)
  return character:find "%c" and ("\\u%04x"):format(character:byte()) or "\\" .. character
end

---@param a string[]
---@param b string[]
---@return boolean
local function precedes(a, b)
  local x, y = RANK[a[1]] or math.huge, RANK[b[1]] or math.huge
  if x ~= y then return x < y end
  return a[1] < b[1]
end

---@param value any
---@return string
function M.encode(value)
  if type(value) == "string" then return '"' .. value:gsub('[%c"\\]', escape) .. '"' end
  if type(value) ~= "table" then return tostring(value) end
  local kind, parts, members = getmetatable(value), {}, value
  if kind == RAW then return value[1] end
  if kind == LIST or kind ~= MAP and #value > 0 then
    for i, item in ipairs(value) do parts[i] = M.encode(item) end
    return "[" .. table.concat(parts, ",") .. "]"
  end
  if kind ~= MAP then
    members = {}
    for key, member in pairs(value) do members[#members + 1] = { key, member } end
    table.sort(members, precedes)
  end
  for i, member in ipairs(members) do parts[i] = M.encode(member[1]) .. ":" .. M.encode(member[2]) end
  return "{" .. table.concat(parts, members.separator or ",") .. "}"
end

return M
