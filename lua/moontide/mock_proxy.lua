--- Builds the sandbox's view of a module that a spec has mocked. The other end
-- is moontide.testing_mocks.
local _, native = ...

---@param request table
---@return table
local function ask(request)
  local reply = native.json_decode(native.mock(native.json_encode(request)))
  if reply.error then error(reply.permanent and native.permanent(reply.error) or reply.error, 0) end
  return reply
end

--- Events cannot be encoded as JSON, so a mock receives a copy of their fields.
---@param value any
---@return any
local function sendable(value)
  return getmetatable(value) == "moontide.event" and value:copy() or value
end

---@param node table
---@param parent? table
---@return any
local function build(node, parent)
  if node.members then
    local result = node.array and native.array() or {}
    for _, member in ipairs(node.members) do result[member.key] = build(member, result) end
    return result
  elseif not node.id then
    return node.value
  end
  return function(...)
    local args, results = { ... }, {}
    for i = 1, select("#", ...) do
      args[i] = parent and args[i] == parent and { self = true } or { value = sendable(args[i]) }
    end
    local reply = ask { id = node.id, args = args }
    for i, result in ipairs(reply) do results[i] = build(result) end
    return unpack(results, 1, #reply)
  end
end

---@param name string
---@return any module nil if it is not mocked
return function(name)
  return build(ask { module = name })
end
