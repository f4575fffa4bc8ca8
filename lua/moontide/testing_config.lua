--- Reads and merges configuration for the testing kit.
local core = require "moontide.core"

---@param value any
---@return any
local function copy(value)
  if type(value) ~= "table" then return value end
  local result = {}
  for key, item in pairs(value) do result[key] = copy(item) end
  return result
end

---@param into table
---@param from table
---@return table
local function merge(into, from)
  for key, value in pairs(from) do
    if type(value) == "table" and type(into[key]) == "table" and #value == 0 then
      merge(into[key], value)
    else
      into[key] = copy(value)
    end
  end
  return into
end

--- What the application's moontide.conf.lua says, as the host would read it.
---@param folder string
---@param read_file? fun(name: string): string
---@param file_name? string another configuration file in the folder
---@return table
local function configuration(folder, read_file, file_name)
  local path = folder .. "/" .. (file_name or "moontide.conf.lua")
  local handle = io.open(path, "rb")
  if not handle then return {} end
  local source = core.normalize(handle:read "*a", path)
  handle:close()
  local chunk = assert(loadstring(source, "@" .. path))
  setfenv(chunk, setmetatable({
    env = function(name, default)
      local value = os.getenv(name)
      if value == nil or value == "" then return default end
      return value
    end,
    file = read_file or function(name)
      local file = assert(io.open(name:sub(1, 1) == "/" and name or folder .. "/" .. name, "rb"))
      local text = file:read "*a"
      file:close()
      return (core.normalize(text, name):gsub("\r?\n$", ""))
    end,
  }, {
    __index = function(_, key)
      if key == "os" then error('the configuration has no `os`; env "NAME" reads an environment variable', 2) end
    end,
  }))
  return chunk()
end

--- The nearest configuration at or above `folder`. Tests without a database
-- must work without its secrets, so errors are left to the host.
---@param folder string
---@return table
local function nearest(folder)
  local good, settings = pcall(configuration, folder)
  if not good then good, settings = pcall(configuration, folder, function() return "" end) end
  if not good or type(settings) ~= "table" then return {} end
  if next(settings) ~= nil or folder == "." then return settings end
  return nearest(folder:match "^(.+)/[^/]*$" or ".")
end

local configured = {} -- the values of testing.configure

--- The settings that apply to tests without a database.
---@param folder string
---@return table
local function sandbox(folder)
  local settings = nearest(folder)
  return merge({
    grants = settings.grants, modules = settings.modules, app = settings.app, strict = settings.strict,
    test = type(settings.test) == "table" and settings.test.unique ~= nil and { unique = settings.test.unique } or nil,
  }, { app = configured })
end

return {
  configured = configured, copy = copy, merge = merge, nearest = nearest, read = configuration, sandbox = sandbox,
}
