--- A helper for busted. It writes the status of each spec, and a snapshot of each host that the spec closes.
local busted = require "busted"
local moontide = require "moontide"
local testing = require "moontide.testing"

local snapshot = dofile(os.getenv "COMPARE_SNAPSHOT")
local file = assert(io.open("specs.ndjson", "w"))
local hosts, messages = moontide.array(), moontide.array()

-- The kit's own checks keep a reference to testing.host, so the method is replaced in its class.
local probe = testing.host { app = "probe", database = "sqlite::memory:" }
local Host = getmetatable(probe)
local close = Host.close
probe:close()

function Host:close()
  if not self.recorded then hosts[#hosts + 1] = snapshot(self) end
  self.recorded = true
  close(self)
end

local name, status

-- busted runs after_each after it has reported the end of a spec.
local function flush()
  if name then
    assert(file:write(moontide.json.encode { name = name, status = status, hosts = hosts, messages = messages }, "\n"))
    file:flush()
  end
  name, hosts, messages = nil, moontide.array(), moontide.array()
  return nil, true
end

busted.subscribe({ "test", "start" }, flush)
busted.subscribe({ "suite", "end" }, flush)
busted.subscribe({ "test", "end" }, function(element, parent, outcome)
  name, status = parent.name .. " " .. element.name, outcome
  return nil, true
end)
for _, kind in ipairs { "failure", "error" } do
  busted.subscribe({ kind }, function(_, _, message)
    messages[#messages + 1] = tostring(message)
    return nil, true
  end)
end
