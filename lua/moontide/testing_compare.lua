--- Compares a stored value with what a spec expects. The expected value may contain matchers of luassert.
local json = require("moontide").json

local compare = {}

---@param value any
---@return boolean
local function is_matcher(value)
  local match = package.loaded["luassert.match"]
  return match ~= nil and match.is_matcher(value)
end

---@param value any
---@param seen? table<table, true>
---@return boolean
local function has_matcher(value, seen)
  seen = seen or {}
  if type(value) ~= "table" or seen[value] then return false end
  seen[value] = true
  for _, member in pairs(is_matcher(value) and {} or value) do
    if has_matcher(member, seen) then return true end
  end
  return is_matcher(value)
end

---@param value any
---@return string
function compare.show(value)
  if value == nil then return "nothing" end
  if is_matcher(value) then
    return ("a value that matches %s%s"):format(value.mod and "" or "not ", value.name or "_")
  end
  local good, text = pcall(json.encode, value)
  return good and text or has_matcher(value) and "a table with matchers" or tostring(value)
end

--- The expected value as JSON would return it, with its matchers in place.
---@param value any
---@return any
function compare.plain(value)
  if value == nil or is_matcher(value) then return value end
  if not has_matcher(value) then return json.decode(json.encode(value)) end
  local copy = {}
  for key, member in pairs(value) do copy[key] = compare.plain(member) end
  return copy
end

---@param path string
---@param key any
---@return string
local function path_of(path, key)
  return (type(key) == "number" and "%s[%s]" or "%s.%s"):format(path, tostring(key))
end

--- Describes the first member that differs, or returns nil. An empty list equals an empty object.
---@param found any
---@param expected any
---@param path string
---@return string?
function compare.difference(found, expected, path)
  if type(found) == "table" and type(expected) == "table" and not is_matcher(expected) then
    for _, side in ipairs { found, expected } do
      for key in pairs(side) do
        local text = compare.difference(found[key], expected[key], path_of(path, key))
        if text then return text end
      end
    end
  elseif not (found == expected or is_matcher(expected) and expected(found)) then
    return ("%s = %s, not %s"):format(path, compare.show(expected), compare.show(found))
  end
end

local MARKED = { ["moontide.array"] = true, ["moontide.object"] = true }

--- Describes the first empty member that is marked as a list but is stored as an object, or the reverse.
---@param found any
---@param expected any
---@param path string
---@return string?
local function other_kind(found, expected, path)
  if type(found) ~= "table" or type(expected) ~= "table" or is_matcher(expected) then return nil end
  for key, member in pairs(expected) do
    local text = other_kind(found[key] or found[tostring(key)], member, path_of(path, key))
    if text then return text end
  end
  if next(expected) == nil and MARKED[getmetatable(expected)] and json.encode(found) ~= json.encode(expected) then
    return ("%s = %s, not %s"):format(path, json.encode(expected), json.encode(found))
  end
end

--- Like `difference`, for values that need not have passed through JSON. Only a plain `{}` matches both empty values.
---@param found any
---@param expected any
---@param path string
---@return string?
function compare.stored(found, expected, path)
  if not has_matcher(expected) and found ~= nil and json.encode(found) == json.encode(expected) then return nil end
  found = compare.plain(found)
  return compare.difference(found, compare.plain(expected), path) or other_kind(found, expected, path)
end

return compare
