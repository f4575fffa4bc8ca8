--- Applies `strict` to the values that the kit passes to functions in the spec's own Lua state.
local moontide = require "moontide"
local core = require "moontide.core"
local made = require("moontide.declare_strict").event_types
local reader = require "moontide.testing_config"

local strict = {}

--- By folder: false without `strict`, and otherwise the contracts of the event types, once they are loaded.
---@type table<string, table|boolean>
local folders = {}

---@param app string
---@return table|boolean
local function state_of(app)
  if folders[app] == nil then folders[app] = reader.nearest(app).strict == true end
  return folders[app]
end

--- `field` is a declared field or an event contract.
---@param value any
---@param field table
---@return any
local function convert(value, field)
  if type(value) == "string" then return core.canonical(value, field.type, field.precision, field.scale) or value end
  for key, inner in pairs(type(value) == "table" and (field.inner or field.fields) or {}) do
    local name = inner.name or key
    if field.type == "list" or field.type == "set" then
      for i, item in ipairs(value) do value[i] = convert(item, inner) end
    elseif inner.optional and value[name] == moontide.null then
      value[name] = nil
    else
      value[name] = convert(value[name], inner)
    end
  end
  return value
end

---@param app string
---@param fields? table[]
---@param args any
---@return any
function strict.arguments(app, fields, args)
  return state_of(app) and convert(args, { inner = fields }) or args
end

--- Without `scripts`, the event types are those that the spec has made or required.
---@param app string
---@param scripts? string
---@param flat table
---@return any
function strict.payload(app, scripts, flat)
  local payload = moontide.json.decode(flat.payload)
  if not state_of(app) then return payload end
  if scripts and folders[app] == true then
    folders[app] = moontide.json.decode(core.contracts(app, scripts, nil, nil, reader.sandbox(app)))
  end
  return convert(payload, (scripts and folders[app] --[[@as table]] or made)[flat.type] or {})
end

return strict
