--- Runs one day of results_effects.py on a test host, and prints its snapshot.
-- Usage: moontide lua results_effects_day.lua SNAPSHOT_FILE JSON
local moontide = require "moontide"
local testing = require "moontide.testing"

local snapshot, day = dofile(arg[1]), moontide.json.decode(arg[2])
local host = testing.host { database = day.database, now = day.now }
host:mock_http("https://service.test", { status = day.outage and 500 or 200 })
if day.first then -- the read models are complete before a handler reads them
  for number = 1, 2 do host:append("item", "O" .. number, { moontide.event("Listed", { number = number }) }) end
end
host:run { failures = true }
for _, event in ipairs(day.events) do
  host:append("order", event.key, { moontide.event(event.type, event.payload) })
end
host:run { failures = true }
if not day.outage then host:relay { failures = true } end
io.stdout:write(moontide.json.encode(snapshot(host)))
host:close()
