--- Formats a value on one line, as one would type it in Lua. The console, the
-- debugger and `tostring(event)` use it.
local _, native = ...
local null = (type(native) == "table" and native or require "moontide.core").null

local DEPTH_MAX = 8
local ESCAPES = { ['"'] = '\\"', ["\\"] = "\\\\", ["\n"] = "\\n", ["\r"] = "\\r", ["\t"] = "\\t" }

---@alias moontide.Mask fun(text: string): string

---@param character string
---@return string
local function escape(character)
  return ESCAPES[character] or ("\\%03d"):format(character:byte())
end

---@param value table
---@return any[]
local function sorted_keys(value)
  local keys = {}
  for key in pairs(value) do keys[#keys + 1] = key end
  table.sort(keys, function(a, b)
    if type(a) == type(b) and (type(a) == "number" or type(a) == "string") then return a < b end
    return type(a) < type(b)
  end)
  return keys
end

---@param value any
---@param mask? moontide.Mask
---@param depth integer
---@param seen table<table, boolean>
---@return string
local function show(value, mask, depth, seen)
  if rawequal(value, null) then return "null" end
  if type(value) == "string" then return '"' .. (mask and mask(value) or value):gsub('["\\%c]', escape) .. '"' end
  if type(value) == "number" then
    local short = ("%.14g"):format(value)
    return tonumber(short) == value and short or ("%.17g"):format(value)
  end
  local meta = getmetatable(value)
  if type(value) ~= "table" or type(meta) == "table" and meta.__tostring then return tostring(value) end
  local keys = sorted_keys(value)
  if #keys == 0 then return "{}" end
  if seen[value] or depth > DEPTH_MAX then return "{ ... }" end
  seen[value] = true
  local parts = {}
  for index, item in ipairs(value) do parts[index] = show(item, mask, depth + 1, seen) end
  local listed = #parts
  for _, key in ipairs(keys) do
    if not (type(key) == "number" and key >= 1 and key <= listed and key % 1 == 0) then
      local is_name = type(key) == "string" and key:find "^[%a_][%w_]*$"
      parts[#parts + 1] = (is_name and key or "[" .. show(key, mask, depth + 1, seen) .. "]") .. " = "
        .. show(value[key], mask, depth + 1, seen)
    end
  end
  seen[value] = nil
  return "{ " .. table.concat(parts, ", ") .. " }"
end

---@param value any
---@param mask? moontide.Mask hides secrets before a string is escaped
---@return string
return function(value, mask)
  return show(value, mask, 0, {})
end
