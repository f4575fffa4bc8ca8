-- The inbox "in" on the current topic of spec.driver.net.contract.
local application = require "spec.support.application"
local process = require "spec.support.process"

local receiver = { BY_POSITION = "map = function(message) return { id = message.position } end" }
receiver.__index = receiver

function receiver.new(t) return setmetatable({ t = t, app = t.app }, receiver) end

--- message(n[, body]): has the id n, and by default the payload n.
function receiver.message(n, body)
  return { headers = { ["event-id"] = tostring(n), ["event-type"] = "T" }, body = body or tostring(n), partition = 0 }
end

function receiver:declare(options)
  self.app:write("handlers/in.lua", ('return require("moontide").inbox "in" { from = %q, %s %s }')
    :format(self.t.address, self.t.server.scheme == "kafka" and ("group = %q,"):format(self.t.topic) or "",
      options or ""))
end

function receiver:send(first, last)
  local messages = {}
  for n = first, last do messages[#messages + 1] = receiver.message(n) end
  self.t.server:send(self.t.topic, messages)
end

function receiver:run() return self.app:expect(0, "run", "--until-idle") end

function receiver:start()
  self.host = self.app:start("run", "--workers", "0")
  return self.host
end

function receiver:events() return self.app:events("--topic", "event-capture") end

function receiver:payloads()
  local texts = {}
  for i, event in ipairs(self:events()) do texts[i] = application.json.encode(event.payload) end
  return table.concat(texts, " ")
end

local function status(self)
  local out = self.app:moontide("status", "--json").out
  return out ~= "" and application.json.decode(out) or {}
end

--- state(): the inbox's entry in `status`; empty before the database exists.
function receiver:state() return (status(self).inboxes or {})[1] or {} end
function receiver:problems() return table.concat(status(self).problems, "\n") end

function receiver:await(field, value)
  process.wait_until(function() return self:state()[field] == value end, 120, function()
    return ("%s = %s in %s\n%s"):format(field, value, application.json.encode(self:state()), self.host:err())
  end)
end

return receiver
