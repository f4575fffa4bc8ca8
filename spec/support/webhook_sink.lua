-- A webhook on a loopback port. Messages are known by the field `n` of their payload.
local moontide = require "moontide"
local process = require "spec.support.process"

local Sink = {}
Sink.__index = Sink

--- Sets the HTTP status, { status, body } or "hang", by `n`; "*" stands for all others.
function Sink:answer(answers)
  process.write_file(self.root .. "/answers.new", moontide.json.encode(answers))
  assert(os.rename(self.root .. "/answers.new", self.root .. "/answers"))
end

function Sink:requests()
  local list = {}
  for line in self.process:out():gmatch "({[^\n]*)\n" do list[#list + 1] = moontide.json.decode(line) end
  return list
end

--- The names of the accepted messages, joined per ordering key.
function Sink:accepted()
  local keys = {}
  for _, request in ipairs(self:requests()) do
    local key = request.headers["ce-partitionkey"] or "none"
    if request.answer == 204 then keys[key] = (keys[key] and keys[key] .. " " or "") .. request.n end
  end
  return keys
end

function Sink:wait(count)
  process.wait_until(function() return #self:requests() >= count end, 60, count .. " requests")
end

return function(app)
  local sink = setmetatable({ root = app.root }, Sink)
  sink:answer {}
  app:write("sink.py", process.read_file "spec/support/webhook_sink.py")
  sink.process = app:launch("/usr/bin/python3", "-S", "sink.py", app.root .. "/answers")
  process.wait_until(function() return sink.process:out():find "\n" end, 60, "the webhook")
  sink.url = "http://127.0.0.1:" .. sink.process:out():match "%d+"
  return sink
end
