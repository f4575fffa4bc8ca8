--- Writes LuaCATS classes for declared fields. An application's text reaches the file only through `literal`, `key`
-- and `Writer:name`, so it cannot end a line or start an annotation.
local _, native = ...
local take = require "moontide.declare_take"

local writer = {}

local SCALARS = { integer = "integer", double = "number", boolean = "boolean" }
local VISIBILITY = { public = true, protected = true, private = true, package = true }

---@param text string
---@return string
local function quote(text)
  local unsafe = native.characters(text) and '[%c"\\`]' or '[%c"\\`\128-\255]'
  return '"' .. text:gsub(unsafe, function(c) return ("\\%03d"):format(c:byte()) end) .. '"'
end

--- The type of one string.
---@param text string
---@return string
function writer.literal(text)
  -- The language server removes a second pair of quotes. It takes "async" for its keyword, unless it has such a pair.
  if text == "async" or text:find "^(['\"]).*%1$" then text = "'" .. text .. "'" end
  return quote(text)
end
local literal = writer.literal

--- The name of a field of a class.
---@param name string
---@return string
function writer.key(name)
  if not name:find "^[A-Za-z_][A-Za-z0-9_]*$" then return "[" .. literal(name) .. "]" end
  return VISIBILITY[name] and "public " .. name or name
end
local key = writer.key

--- The type of any of the strings. The empty string stands for none, because it is not a valid name.
---@param texts string[]
---@return string
function writer.union(texts)
  local literals = {}
  for i, text in ipairs(texts) do literals[i] = literal(text) end
  return #literals > 0 and table.concat(literals, " | ") or '""'
end

---@class moontide.AnnotationWriter
---@field lines string[]
---@field taken table<string, true> the names of classes and aliases
local Writer = {}
Writer.__index = Writer

---@return moontide.AnnotationWriter
function writer.new()
  return setmetatable({ lines = {}, taken = {} }, Writer)
end

--- Returns a new name for a class or an alias.
---@param prefix string
---@param text string
---@return string
function Writer:name(prefix, text)
  local base = prefix .. "." .. text:gsub("[^A-Za-z0-9_.]", "_")
  local name, count = base, 1
  while self.taken[name] do
    count = count + 1
    name = base .. "_" .. count
  end
  self.taken[name] = true
  return name
end

---@param name string
---@param parent? string
---@param fields string[] each as "KEY TYPE"
---@return string name
function Writer:class(name, parent, fields)
  table.insert(self.lines, "\n---@class " .. name .. (parent and ": " .. parent or ""))
  for _, field in ipairs(fields) do table.insert(self.lines, "---@field " .. field) end
  return name
end

---@param name string
---@param type string
---@return string name
function Writer:alias(name, type)
  table.insert(self.lines, ("\n---@alias %s %s"):format(name, type))
  return name
end

---@param field table see take.field
---@param owner string the class that has the field
---@param given boolean
---@return string
function Writer:type(field, owner, given)
  if field.type == "record" then
    -- The language server compares classes by name, but a record of another event type may fit.
    local class = self:record(self:name(owner, field.name == "" and "item" or field.name), field.inner,
      field.extra_fields, given)
    return given and class .. " | table" or class
  elseif field.inner then
    local item = field.inner[1]
    local type = self:type(item, owner .. "." .. field.name:gsub("[^A-Za-z0-9_]", "_"), given)
    if given and item.optional then type = type .. " | lightuserdata" end
    return (type:find " " and "(" .. type .. ")" or type) .. (given and "[] | table" or "[]")
  elseif field.values then
    return writer.union(field.values)
  end
  local type = SCALARS[field.type] or "string"
  return given and (type == "integer" or type == "number") and type .. " | ffi.cdata*" or type
end

--- Writes the class of a payload, of arguments or of a record. The language server needs one class for the tables
-- that a script reads, and another for those that it gives, because only a catch-all field makes it check their keys.
---@param name string
---@param fields table[]
---@param open? boolean whether it may have other members
---@param given boolean
---@return string name
function Writer:record(name, fields, open, given)
  local lines = {}
  for i, field in ipairs(fields) do
    local type = self:type(field, name, given)
    if given and field.optional then type = type .. " | lightuserdata" end
    lines[i] = ("%s%s %s"):format(key(field.name), field.optional and "?" or "", type)
  end
  return self:class(name, open and "app.Open" or given and "app.Closed" or nil, lines)
end

--- Writes the class of a read model. Its state may hold more than its columns.
---@param name string
---@param fields table[]
---@return string name
function Writer:model(name, fields)
  local lines = {}
  for i, field in ipairs(fields) do
    -- Handlers both read and assign the state, and no type suits both for nil and null.
    lines[i] = key(field.name) .. " " .. (field.optional and "any" or self:type(field, name, false))
  end
  return self:class(name, "app.Open", lines)
end

--- Returns a type that accepts the names in `accepted`. Completion also offers those in `offered`, which are written
-- as code, because the language server does not compare code with values.
---@param accepted string[]
---@param offered table<string, any>
---@return string
function writer.choice(accepted, offered)
  local parts, seen = { writer.union(accepted) }, {}
  for _, name in ipairs(accepted) do seen[name] = true end
  for _, name in ipairs(take.sorted_keys(offered)) do
    if not seen[name] and quote(name) == '"' .. name .. '"' then parts[#parts + 1] = "`" .. quote(name) .. "`" end
  end
  return table.concat(parts, " | ")
end

return writer
