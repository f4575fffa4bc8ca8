-- The application that record.lua and stored_data_spec.lua both run.
local application = require "spec.support.application"
local folder = require "spec.support.folder"
local process = require "spec.support.process"

local scenario = {
  FIXTURES = folder.source "spec/compat/v1/",
  COMMAND_ID = "00000000-0000-4000-8000-0000000000c1",
}

local START = 1577880000 -- 2020-01-01T12:00:00Z

function scenario.new(database)
  local app = application.new { database = database }
  local copied = app:shell(("for part in bank/handlers bank/sql orders/handlers handlers; do cp -R %s$part .; done")
    :format(process.quote(scenario.FIXTURES)))
  assert(copied.err == "", copied.err)
  app:write("sql/seen.sql", "CREATE TABLE IF NOT EXISTS seen (name VARCHAR(20) PRIMARY KEY, digits BIGINT)")
  return app
end

--- Sets the host's clock to `seconds` after START, so that the real date does not matter.
function scenario.configure(app, seconds, create)
  app:configure(([[partitions = 2, workers = 0, lease = {}, clock_offset = %d,
    compaction = { schedule = "none" },
    schema = { create = %s, tables = { SAGA_STEPS = "renamed_steps" },
      aggregates = { meter = { events = "meter_events", snapshots = "meter_snapshots" } } }]])
    :format(START + seconds - os.time(), tostring(create)))
end

--- Appends the replies of other services to an order.
function scenario.reply(app, order, ...)
  local events = {}
  for i, event_type in ipairs { ... } do
    events[i] = { aggregate_type = "service", aggregate_id = order, type = event_type,
      payload = ('{"order_id":"%s","authorization":"auth-%s"}'):format(order, order) }
  end
  app:append(events)
end

--- Runs a command line with --json. Returns the exit status and the printed documents.
function scenario.ask(app, line)
  local words = {}
  for word in line:gmatch "%S+" do words[#words + 1] = word end
  local result = app:moontide("--json", unpack(words))
  local single, document = pcall(application.json.decode, result.out)
  return { line = line, code = result.code, output = single and { document } or application.lines(result.out) }
end

return scenario
