--- The testing kit's methods for jobs and ctx:http.
local json = require("moontide").json
local stored = require "moontide.testing_rows"

local FIELDS = [[id listener type event_id key status attempts last_error created_at last_attempt_at next_attempt_at
  completed_at failed_at retried_at payload metadata]]
local RESPONSE_KEYS = { status = true, headers = true, json = true, body = true, error = true, times = true }

local methods = {}

---@param filter? table
---@return table[]
function methods:jobs(filter)
  local args = { payloads = true, limit = stored.ALL }
  for key, value in pairs(filter or {}) do args[key] = value end
  return stored.pick(stored.call(self, "jobs.list", args).jobs, FIELDS)
end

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

---@param prefix string
---@param response? table|function
function methods:mock_http(prefix, response)
  if type(prefix) ~= "string" then error("mock_http takes the start of a URL and a response", 2) end
  local fixed = type(response) == "table" and response or {}
  for key in pairs(fixed) do
    if not RESPONSE_KEYS[key] then error("mock_http: unknown option " .. tostring(key), 2) end
  end
  local http = self.http or { mocks = {}, requests = {} }
  table.insert(http.mocks, 1, { prefix = prefix, response = response or {}, left = fixed.times or math.huge })
  if self.http then return end
  self.http = http
  self.core:answer_http(function(method, url, headers, body)
    local is_json, value = pcall(json.decode, body)
    local request = { method = method, url = url, headers = headers, body = body, json = is_json and value or nil }
    table.insert(http.requests, request)
    local answer, lines = response_to(http.mocks, request), {}
    if answer.error then error(answer.error, 0) end
    for name, text in pairs(answer.headers or {}) do lines[#lines + 1] = ("%s: %s\n"):format(name, text) end
    local content = answer.json ~= nil and json.encode(answer.json) or answer.body
    return answer.status or 200, table.concat(lines), content or ""
  end)
end

---@return table[]
function methods:requests()
  return self.http and self.http.requests or {}
end

return methods
