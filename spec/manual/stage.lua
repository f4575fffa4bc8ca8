-- A copy of an example with two hosts. One webhook stands in for all of its services.
local application = require "spec.support.application"
local await = require "spec.support.await"
local folder = require "spec.support.folder"
local json = require("moontide").json
local manual = require "spec.support.manual"
local webhook_sink = require "spec.support.webhook_sink"

local REPLIES = {
  ["payment.Authorize"] = "payment.Authorized", ["payment.Void"] = "payment.Voided",
  ["stock.Reserve"] = "stock.Reserved", ["stock.Release"] = "stock.Released",
  ["shipment.Request"] = "shipment.Accepted",
}

local Stage = {}
Stage.__index = Stage

function Stage:edit(script, pattern, replacement)
  local name = ("handlers/%s.lua"):format(script)
  local text, count = self.app:read(name):gsub(pattern, replacement)
  assert(count > 0, name .. " lacks " .. pattern)
  self.app:write(name, text)
end

function Stage:add(code)
  self.app:write("handlers/added.lua", manual.script(code))
end

function Stage:start()
  self.hosts = { await.running(self.app, "run"), await.running(self.app, "run") }
  if self.example == "delivery" then return end -- jobs have no partitions
  self:value("SELECT count(DISTINCT instance_id) FROM PARTITION_OWNERSHIP", 2)
end

function Stage:await(what, condition) return await.state(self.hosts[1], what, condition) end
function Stage:value(sql, wanted) await.value(self.hosts[1], self.app.db, sql, wanted) end

function Stage:place(...)
  for _, id in ipairs { ... } do
    self.app:ok("command", "shop.order", id, "place", '{"customer":"Ada","item":"tea","total":450}')
  end
end

--- accepted(type[, order]): the payloads that the services have accepted, once for each message id.
function Stage:accepted(message_type, order)
  local payloads, seen = {}, {}
  for _, request in ipairs(self.sink:requests()) do
    local id, payload = request.headers["ce-id"], json.decode(request.body)
    if request.answer == 204 and request.headers["ce-type"] == message_type and not seen[id]
      and (order == nil or payload.order_id == order) then
      seen[id], payloads[#payloads + 1] = true, payload
    end
  end
  return payloads
end

--- reply(): answers the new commands. A function in `faults[type]` changes a reply, or returns "lost".
function Stage:reply()
  local requests, replies = self.sink:requests(), {}
  for i = self.answered + 1, #requests do
    local headers, order = requests[i].headers, json.decode(requests[i].body).order_id
    local reply_type = requests[i].answer == 204 and REPLIES[headers["ce-type"]]
    local fault = self.faults[reply_type]
    if reply_type then
      local reply = { aggregate_type = "service", aggregate_id = order, type = reply_type,
        payload = { order_id = order }, metadata = { command_id = headers["ce-id"] } }
      if not fault or fault(reply) ~= "lost" then replies[#replies + 1] = json.encode(reply) end
    end
  end
  self.answered = #requests
  if #replies > 0 then self.app:append(replies) end
end

--- serve(type, order): answers commands up to this one.
function Stage:serve(message_type, order)
  self:await(message_type, function()
    local arrived = self:accepted(message_type, order)[1]
    self:reply()
    return arrived
  end)
end

--- reaches(status, ...): answers commands until the orders' read models have this status.
function Stage:reaches(status, ...)
  for _, id in ipairs { ... } do
    self:await(id .. " to be " .. status, function()
      self:reply()
      return self.app:moontide("read", "order-status", id, "--json").out:find('"' .. status .. '"')
    end)
  end
end

function Stage:healthy()
  self:await("a status without problems", function() return #self.app:json("status").problems == 0 end)
end

return function(database, example)
  local app = application.new { database = database, config = [[strict = true, workers = 1, batch = 10,
    reload = { watch = false }, outbox = { relay = true }, http = { allow = { "127.0.0.1" } },
    lease = { duration = "20s", heartbeat = "1s", rebalance = "500ms" }, poll = { max_interval = "200ms" }]] }
  local self = setmetatable({ app = app, example = example,
    sink = webhook_sink(app), faults = {}, answered = 0 }, Stage)
  local source = folder.source("examples/" .. example)
  manual.succeeds(app:exec("cp", "-r", source .. "/handlers", "."))
  if example == "orders" then
    self:edit("publishers", 'to = "[^"]+"', ("to = %q, retry = { attempts = 1 }"):format(self.sink.url))
  else
    manual.succeeds(app:exec("cp", "-r", source .. "/sql", "."))
    self:edit("listeners", "http://127.0.0.1:8025", self.sink.url)
  end
  return self
end
