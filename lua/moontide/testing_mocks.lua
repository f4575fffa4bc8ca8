--- Mocked modules. Their functions run in the spec's Lua state, so closures and
-- spies work. moontide.mock_proxy calls them from the sandbox.
local core = require "moontide.core"
local warnings = require "moontide.testing_warnings"

local mocks = {}
local modules, originals, functions = {}, {}, {}

-- Moments are counted, to order the mocks, the hosts and the scripts' calls of `require`.
local moment = 0
---@type table<string, { at: integer, where: string, offered?: true }>
local placed = {}
---@type table<string, integer>
local requested = {}
local serves = false

core.serve_mocks(nil) -- busted loads this module again for each spec file

--- A function is looked up at each call, so that a spec can replace it later.
---@param parent table
---@param key any
---@param depth integer
---@return table
local function describe(parent, key, depth)
  local value = parent[key]
  local meta = getmetatable(value)
  if depth > 32 then error("a mocked value contains itself or is nested too deeply", 0) end
  if type(value) == "function" or type(meta) == "table" and meta.__call then
    functions[#functions + 1] = { parent = parent, key = key }
    return { key = key, id = #functions }
  elseif type(value) ~= "table" then
    return { key = key, value = value }
  end
  local members = {}
  for name in pairs(value) do members[#members + 1] = describe(value, name, depth + 1) end
  return { key = key, members = members, array = meta == "moontide.array" }
end

---@param ... any
---@return table[]
local function describe_all(...)
  local values, nodes = { ... }, {}
  for i = 1, select("#", ...) do nodes[i] = describe(values, i, 0) end
  return nodes
end

---@param name string
---@param text string
---@param holds? fun(): boolean
local function warn(name, text, holds)
  warnings.add(placed[name].where, ("the mock of %s cannot reach a handler: %s"):format(name, text), holds)
end

--- A script asks for each module that it requires, mocked or not.
---@param name string
local function note_request(name)
  moment = moment + 1
  requested[name], warnings.seen.required[name] = moment, true
  for mocked in pairs(modules) do placed[mocked].offered = true end
  local path = next(modules) and not modules[name] and package.searchpath(name, package.path)
  for mocked in pairs(path and modules or {}) do
    if package.searchpath(mocked, package.path) == path then
      warn(mocked, ("the scripts require that file as %s"):format(name),
        function() return not warnings.seen.required[mocked] end)
    end
  end
end

---@param request table
---@return string
local function answer(request)
  if request.module then
    note_request(request.module)
    return core.json_encode(describe(modules, request.module, 0))
  end
  local target, args = functions[request.id], {}
  for i, argument in ipairs(request.args) do args[i] = argument.self and target.parent or argument.value end
  return core.json_encode(describe_all(target.parent[target.key](unpack(args, 1, #request.args))))
end

---@param request string
---@return string
local function serve(request)
  local good, reply = pcall(answer, core.json_decode(request))
  if good then return reply end
  return core.json_encode { error = tostring(reply), permanent = type(reply) == "table" and rawget(reply, "permanent") }
end

---@param name string
---@param module table|function
function mocks.set(name, module)
  if modules[name] == nil then originals[name] = package.loaded[name] end
  if not rawequal(modules[name], module) then
    moment = moment + 1
    placed[name] = { at = moment, where = warnings.where() }
  end
  if not (originals[name] or package.searchpath(name, package.path) or package.searchpath(name, package.cpath)) then
    local mock = placed[name]
    warn(name, "there is no such module, and no script has required it",
      function() return mock.offered == true and not warnings.seen.required[name] end)
  end
  modules[name], package.loaded[name], serves = module, module, true
  core.serve_mocks(serve)
end

---@param module any
---@return boolean
function mocks.has(module)
  for _, each in pairs(modules) do
    if rawequal(each, module) then return true end
  end
  return false
end

--- Call it before a host loads its scripts. Only a host that is opened after the first mock asks for modules.
---@return { at: integer, asks: boolean }
function mocks.opening()
  moment = moment + 1
  return { at = moment, asks = serves }
end

--- Call it before a host runs handlers.
---@param opening { at: integer, asks: boolean }
function mocks.check(opening)
  for name in pairs(modules) do
    local at, loaded = placed[name].at, requested[name] or 0
    if at > opening.at and (not opening.asks or loaded > opening.at and loaded < at) then
      warn(name, "the host was opened earlier; call testing.mock_module before testing.host")
    end
  end
end

function mocks.clear()
  for name in pairs(modules) do package.loaded[name] = originals[name] end
  modules, originals = {}, {}
end

return mocks
