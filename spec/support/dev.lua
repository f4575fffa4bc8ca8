-- A running `moontide dev`.
local application = require "spec.support.application"
local process = require "spec.support.process"

local Dev = {}
Dev.__index = Dev

--- Waits for the text in the output since the last save, and returns that output.
function Dev:await(text)
  process.wait_until(function()
    local out = self.host:out():sub(self.from)
    if out:find(text, 1, true) then return true end
    assert(not out:find "waiting for the next save" and not out:find "keeping the previous", out)
  end, 30, function() return text .. "\n" .. self.host:out():sub(self.from) .. self.host:err() end, self.host)
  return self.host:out():sub(self.from)
end

--- Changes files as one save, however slow the machine is. Returns the output.
function Dev:save(change, awaited)
  self.host:signal "STOP"
  self.from = #self.host:out() + 1
  change()
  self.host:signal "CONT"
  return self:await(awaited or "ready in")
end

--- Replaces the first occurrence of each text by the argument after it.
function Dev:replace(file, old, new, ...)
  local text = self.app:read(file)
  local first, last = text:find(old, 1, true)
  self.app:write(file, text:sub(1, assert(first, old) - 1) .. new .. text:sub(last + 1))
  if ... then self:replace(file, ...) end
end

function Dev:ok(...) return self.app:ok("--database", self.database, ...) end
function Dev:json(...) return application.json.decode(self:ok("--json", ...)) end

function Dev:stop()
  self.host:signal "TERM"
  local result = self.host:wait(60)
  assert(result.code == 0, result.out .. result.err)
end

return function(app, ...)
  local dev = setmetatable({ app = app, from = 1, host = app:start("dev", "--listen", "127.0.0.1:0", ...) }, Dev)
  local out = dev:await "ready in"
  dev.url, dev.database = out:match "console +(%S+)", out:match "MOONTIDE_DATABASE=(%S+)"
  if ... == "--database" then dev.database = select(2, ...) end
  return dev
end
