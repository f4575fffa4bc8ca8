-- Table-driven specs of rules that do not depend on the database: a script handles one event on SQLite.
local assert = require "luassert"
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local one_event = {}

--- open(finally, declarations[, settings]): a rig that closes when the calling spec ends. Use it once per spec.
function one_event.open(finally, declarations, settings)
  local rig = kit.start(dialect.sqlite(), "return { " .. declarations .. " }", settings)
  finally(function() rig:close() end)
  return rig
end

--- run(finally, declarations[, settings]): the same, after the event "Put" of revision 0 in the stream "A".
function one_event.run(finally, declarations, settings)
  local rig = one_event.open(finally, declarations, settings)
  rig.host:mock_http("https://service.test/", {})
  rig:append("A", "Put", { n = 1 }, { revision = 0 })
  rig:run()
  return rig
end

--- failed(rig, text): the first undelivered message has this text in its reason, and names the script.
function one_event.failed(rig, text)
  local reason = assert(rig:undelivered()[1], "no message failed").reason
  assert.matches(text, reason, 1, true)
  assert.matches("handlers/spec.lua:%d+", reason)
end

return one_event
