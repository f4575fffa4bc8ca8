--- Mocked modules. Their functions run in the spec's Lua state, so closures and
-- spies work. moontide.mock_proxy calls them from the sandbox.
local core = require "moontide.core"

local mocks = {}
local modules, originals, functions = {}, {}, {}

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

---@param request table
---@return string
local function answer(request)
  if request.module then return core.json_encode(describe(modules, request.module, 0)) end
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
  modules[name], package.loaded[name] = module, module
  core.serve_mocks(serve)
end

function mocks.clear()
  for name in pairs(modules) do package.loaded[name] = originals[name] end
  modules, originals = {}, {}
end

return mocks
