--- The mock service that answers ctx:http in the testing kit.
local json = require("moontide").json

local http = {}

---@param mocks table[]
---@param request table
---@return table
local function response_to(mocks, request)
  for _, mock in ipairs(mocks) do
    if mock.left > 0 and request.url:sub(1, #mock.prefix) == mock.prefix then
      mock.left = mock.left - 1
      if type(mock.response) == "function" then return mock.response(request) or {} end
      return mock.response
    end
  end
  return { error = "no host:mock_http matches " .. request.url }
end

--- If the result gets a function `intercept`, it answers each request, and may call `respond` for the mocks' answer.
---@param core any a host of moontide.core
---@return { mocks: table[], requests: table[], intercept: (fun(request: table, respond: function): table)? }
function http.attach(core)
  local service = { mocks = {}, requests = {} }
  core:answer_http(function(method, url, headers, body)
    local is_json, value = pcall(json.decode, body)
    local request = { method = method, url = url, headers = headers, body = body }
    if is_json then request.json = value end
    table.insert(service.requests, request)
    local function respond() return response_to(service.mocks, request) end
    local answer, lines = service.intercept and service.intercept(request, respond) or respond(), {}
    if answer.error then error(answer.error, 0) end
    for name, text in pairs(answer.headers or {}) do lines[#lines + 1] = ("%s: %s\n"):format(name, text) end
    local content = answer.json ~= nil and json.encode(answer.json) or answer.body
    return answer.status or 200, table.concat(lines), content or ""
  end)
  return service
end

---@param service { mocks: table[] }
---@param prefix string
---@param response table|function
function http.add(service, prefix, response)
  local left = type(response) == "table" and response.times or math.huge
  table.insert(service.mocks, 1, { prefix = prefix, response = response, left = left })
end

return http
