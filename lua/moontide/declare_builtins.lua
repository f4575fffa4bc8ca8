--- Moontide's own tables as a digest sees them. Digests are stored, so these lists never change, even when a module
-- gains a member.
local builtins = {}

local MODULE = [[add aggregate array base64 breakpoint by by_first bytes close config date decimal decision delete event
  event_type hmac inbox json listener null object outbox permanent projection publisher query reject route saga schedule
  sha256 snooze source split sql_projection types uuid]]

local LIBRARIES = {
  base64 = "decode encode",
  date = "add at days from_unix of parts seconds to_unix weekday",
  decimal = "abs add compare div mul neg round sub",
  json = "decode encode",
  types = "boolean bytes date decimal double enum integer is list record set text time timestamp uuid",
}
local HAS_METATABLE = { base64 = true, types = true }

--- The members that the module lacked in 0.4.0 and in 0.3.0. FINGERPRINT_EARLIER is the length of this list.
---@type table<string, true>[]
builtins.EARLIER = { { query = true }, { query = true, close = true } }

---@param real table
---@param names string
---@param has_metatable? boolean
---@return table
local function view_of(real, names, has_metatable)
  local view = {}
  for name in names:gmatch "%S+" do view[name] = rawget(real, name) end
  return setmetatable(view, has_metatable and { __index = function() end } or nil)
end

--- Maps each of Moontide's tables to the table that is digested in its place.
---@param inspect moontide.Inspect
---@param lacks? table<string, true> an item of EARLIER
---@return table<table, table> views, table module the view of `moontide` itself
function builtins.views(inspect, lacks)
  local moontide = inspect(require "moontide")
  local module = view_of(moontide, MODULE, true)
  local views = { [moontide] = module }
  for name, member in next, moontide do
    if LIBRARIES[name] then
      views[inspect(member)] = view_of(inspect(member), LIBRARIES[name], HAS_METATABLE[name])
    elseif type(member) == "table" and module[name] == nil then
      views[inspect(member)] = views[inspect(member)] or { name }
    end
  end
  for name in pairs(lacks or {}) do module[name] = nil end
  local _, of_types = inspect(moontide.types.text())
  views[of_types] = view_of(of_types, "__metatable __tostring")
  return views, module
end

return builtins
