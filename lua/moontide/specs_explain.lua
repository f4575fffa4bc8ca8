--- Adds the causes to the message of a failing spec, in a form that each output format can hold.
local specs_probe = require "moontide.specs_probe"

local explain = {}

local PROBLEMS_MAX = 10

--- The test hosts that the running spec has used, with the order of their last use.
---@type table<table, integer>
local hosts = setmetatable({}, { __mode = "k" })
local uses = 0

---@param host table
function explain.watch(host)
  uses = uses + 1
  hosts[host] = uses
end

function explain.reset()
  for host in pairs(hosts) do hosts[host] = nil end
end

--- The stored failures include those that no handler has raised, such as a violated constraint.
---@return string[]
local function problems()
  local open, lines = {}, {}
  for host in pairs(hosts) do open[#open + 1] = host end
  table.sort(open, function(a, b) return hosts[a] < hosts[b] end)
  for _, host in ipairs(open) do
    local good, rows = pcall(host.undelivered, host)
    for _, row in ipairs(good and rows or {}) do
      lines[#lines + 1] = ("%s #%d %s: %s"):format(row.consumer, row.position, tostring(row.key),
        row.reason or "waits for an earlier message")
    end
  end
  if #lines <= PROBLEMS_MAX then return lines end
  lines[PROBLEMS_MAX + 1] = ("(%d more are omitted)"):format(#lines - PROBLEMS_MAX)
  return { unpack(lines, 1, PROBLEMS_MAX + 1) }
end

--- Escapes control characters and invalid UTF-8, which XML and JSON cannot hold. Lines and tabs stay.
---@param probe table
---@param text string
---@return string
function explain.printable(probe, text)
  return (text:gsub("[^\n\t]+", probe.printable))
end

--- busted's trace repeats the message, which may be a table. JUnit and JSON print it.
---@param probe table
---@param trace table
function explain.clean_trace(probe, trace)
  local holder = type(trace.message) == "table" and trace.message or trace
  local message = rawget(holder, "message")
  if type(message) == "string" then rawset(holder, "message", explain.printable(probe, message)) end
  if type(trace.traceback) == "string" then trace.traceback = explain.printable(probe, trace.traceback) end
end

--- The text to append to the message of a failure.
---@param probe table
---@param message string
---@return string
function explain.causes(probe, message)
  local trace, undelivered, text = probe.trace(), problems(), specs_probe.explain(probe, message)
  if trace ~= "" then text = text .. "\nwhat happened:\n" .. trace:gsub("([^\n]*)\n", "  %1\n"):sub(1, -2) end
  if #undelivered > 0 then text = text .. "\nundelivered messages:" end
  for _, line in ipairs(undelivered) do text = text .. "\n  " .. probe.printable(line) end
  return explain.printable(probe, text)
end

return explain
