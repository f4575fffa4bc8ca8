--- An order saga whose steps call services, on a test host with mocks.
local kit = require "spec.support.kit"

local SCRIPT = [[
local function post(path)
  return function(message, ctx)
    message.undoes = ctx.call_id
    local response = ctx:http { url = "https://shop.example/" .. path, json = message, check = false }
    if response.status == 402 then return moontide.reject(response.json.why) end
    if response.status == 202 then moontide.snooze "1m" end
    assert(response.ok, response.status)
    return $result
  end
end
local function message(saga) return { order = saga.id, results = saga.results, version = $version } end
return { $more moontide.saga "order" { id = moontide.by "order", starts = { "Placed" }, cancels = { "Stop" },
  retry = { attempts = 2, delay = "1m", jitter = 0 }, $options
  steps = {
    { name = "pay", timeout = "1h", message = message, call = post "pay",
      compensate = { message = message, call = post "refund" } },
    { name = "ship", timeout = "1h", message = message, call = post "ship", pivot = true },
    { name = "mail", timeout = "1h", message = message, call = post "mail", retriable = true } },
  on_end = function(saga, outcome) saga.state.outcome, saga.state.results = outcome, saga.results end } }]]

local function script(parts)
  local usual = { version = 1, result = "response.json", more = "", options = "" }
  return (SCRIPT:gsub("%$(%a+)", function(name) return parts and parts[name] or usual[name] end))
end

local Order = {}
Order.__index = Order

function Order:deploy(parts)
  self.rig:script(script(parts))
  self.rig:reload()
end

function Order:give(event_type, options)
  self.rig:append("O", event_type, { order = "O" }, options)
  self.rig:run()
end

--- The service answers the next requests with these statuses, and then with the last one.
function Order:answer(path, ...) self.statuses[path] = { ... } end

function Order:wait(duration)
  self.rig.host:advance(duration)
  self.rig:run()
end

function Order:call(verb, args)
  args = args or {}
  args.type, args.id = "order", "O"
  return self.rig.host:call("sagas." .. verb, args)
end

--- Stores an operator's order, and lets the host carry it out.
function Order:order(verb, args)
  self:call(verb, args)
  self.rig:run()
end

function Order:states()
  local list = {}
  for i, row in ipairs(self:call("show").steps) do list[i] = row.step .. " " .. row.state end
  return table.concat(list, ", ")
end

--- The paths of all requests so far.
function Order:paths()
  local list = {}
  for i, request in ipairs(self.requests) do list[i] = request.path end
  return table.concat(list, " ")
end

--- The open problems, each with its step.
function Order:problems()
  local list = {}
  for i, row in ipairs(self.rig:query [[SELECT step_name, problem FROM MOONTIDE_SAGA_ROUNDS
      WHERE problem IS NOT NULL AND resolved_at IS NULL ORDER BY 1, 2]]) do
    list[i] = row.step_name .. " " .. row.problem
  end
  return table.concat(list, ", ")
end

return function(database, parts)
  local rig = kit.start(database, script(parts), { http = { allow = { "shop.example" } } })
  local order = setmetatable({ rig = rig, statuses = {}, requests = {} }, Order)
  rig.host:mock_http("https://shop.example/", function(request)
    local path = request.url:match "%a+$"
    local statuses = order.statuses[path] or { 200 }
    local status = #statuses > 1 and table.remove(statuses, 1) or statuses[1]
    table.insert(order.requests, { path = path, key = request.headers["idempotency-key"], json = request.json })
    return { status = status, json = status == 402 and { why = "no " .. path } or { id = path .. #order.requests } }
  end)
  return order
end
