--- Warns of stubs and spies on the application's modules. Handlers load their own copies, in the sandbox.
local json = require("moontide").json
local mocks = require "moontide.testing_mocks"
local warnings = require "moontide.testing_warnings"

local stubs = {}

-- The record outlives this module, which busted loads again for each spec file.
local placed = warnings.spies

-- luassert also creates its stubs and mocks with spy.on.
local found, spy = pcall(require, "luassert.spy")
if found and not placed[spy] then
  local on = spy.on
  placed[spy] = true
  function spy.on(target, key)
    local made = on(target, key)
    if type(target) == "table" then
      placed[#placed + 1] = { spy = made, target = target, key = key, where = warnings.where() }
    end
    return made
  end
end

--- The name and file of the module, unless it is mocked.
---@param target table
---@return string?, string?
local function module_of(target)
  for name, module in pairs(package.loaded) do
    if rawequal(module, target) and type(name) == "string" and not mocks.has(module) then
      local path = package.searchpath(name, package.path)
      return name, path and path:gsub("^%./", "")
    end
  end
end

--- Call it before handlers run.
---@param loads fun(path: string): boolean whether the handlers load the file
local function check(loads)
  for i = #placed, 1, -1 do
    local entry = placed[i]
    local name, path
    if rawequal(rawget(entry.target, entry.key), entry.spy) then name, path = module_of(entry.target) end
    local unreached = name and path and loads(path)
    if unreached then
      -- A spy that the spec calls itself is not meant for the handlers.
      warnings.add(entry.where, ("stubs and spies on %s.%s cannot reach a handler, which loads its own copy of the "
        .. "module; use testing.mock_module"):format(name, tostring(entry.key)),
        function() return #entry.spy.calls == 0 end)
    end
    if unreached or not path then table.remove(placed, i) end
  end
end

---@param host table
function stubs.check_host(host)
  check(function(path)
    for _, file in ipairs(json.decode(host.core:declared()).files) do
      if file == path or host.app .. "/" .. file == path then return true end
    end
    return false
  end)
end

--- For the tests that load the declaration's folder without a host.
---@param declaration any
function stubs.check_declaration(declaration)
  local file = type(declaration) == "table" and declaration.file
  local folder = type(file) == "string" and not file:find "_spec%.lua$" and file:gsub("^%./", ""):match "^.*/"
  if folder then check(function(path) return path:sub(1, #folder) == folder end) end
end

return stubs
