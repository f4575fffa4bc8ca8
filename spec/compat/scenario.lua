-- The applications and databases of the releases. A spec of a conversion plants rows in the old format:
--
--   scenario.each(function(database)
--     it("...", function()
--       local app = scenario.load(database, 7)
--       finally(function() app:close() end)
--       app.db:execute "UPDATE SAGA_STEPS SET ..."
--       app:ok("schema", "upgrade")
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"
local process = require "spec.support.process"
local webhook_sink = require "spec.support.webhook_sink"

local scenario = {
  VERSIONS = { 1, 2, 3, 4, 5, 6, 7 },
  COMMAND_ID = "00000000-0000-4000-8000-0000000000c1",
  WEBHOOK_KEY = ("abc"):rep(8),
}

local START = 1577880000 -- 2020-01-01T12:00:00Z
local MESSAGING = ('outbox = { relay = true }, inbox = { keep = "none" }, secrets = { letters = "whsec_%s" },')
  :format(("YWJj"):rep(8))

-- The folders of each version's application. Version 2 extends version 1, and version 7 extends version 6.
local FIRST = "v1/bank/handlers v1/bank/sql v1/orders/handlers v1/handlers"
local PARTS = { FIRST, FIRST .. " v2/handlers v2/sql", "v3/courses/handlers v3/handlers v3/sql", "v4/handlers",
  "v5/handlers", "v6/handlers", "v6/handlers v7/handlers v7/sql" }

--- The path of a file that was recorded for a version.
function scenario.fixture(version, name)
  return folder.source(("spec/compat/v%d/%s"):format(version, name))
end

--- The application of a version, with an empty database.
function scenario.new(database, version)
  local app = application.new { database = database }
  app.version = version
  local copied = app:shell(("for part in %s; do cp -R %s/$part .; done")
    :format(PARTS[version], process.quote(folder.source "spec/compat")))
  assert(copied.err == "", copied.err)
  app:write("sql/seen.sql", "CREATE TABLE IF NOT EXISTS seen (name VARCHAR(20) PRIMARY KEY, digits BIGINT)")
  return app
end

--- As dialect.each, for the databases that have dumps. Those of `mysql` are MariaDB's.
---@param fn fun(database: table)
function scenario.each(fn)
  dialect.each(setfenv(function(database)
    if not (database.oracle or database.name == "h2" or database.name == "hsqldb") then fn(database) end
  end, getfenv(fn)))
end

--- The application of a version, with the database as this version left it.
---@param database table
---@param version integer
---@return table app
function scenario.load(database, version)
  local app = scenario.new(database, version)
  local dump = process.read_file(scenario.fixture(version, database.name .. ".sql"))
  app.db:client((dump:gsub("@schema@", app.db.schema or "")))
  scenario.configure(app, 60)
  return app
end

--- Whether the dump has decimal columns that only `deploy --accept` converts.
---@param database table
---@param version integer
---@return boolean
function scenario.has_units(database, version)
  return database.name == "sqlite" and version <= 2
end

--- The application of a version, with its database after the upgrade.
---@param database table
---@param version integer
---@return table app
function scenario.restore(database, version)
  local app = scenario.load(database, version)
  app:ok("schema", "upgrade")
  if scenario.has_units(database, version) then app:ok("deploy", "--accept") end
  return app
end

--- Starts the service that version 7 calls. It acts as a proxy, so that the URLs in the dump have no random port.
--- A host reaches it with `service.options`, after the next `configure`.
---@param app table
---@return table service see spec/support/webhook_sink.lua
function scenario.service(app)
  app.service = webhook_sink(app)
  app.service.options = { env = { http_proxy = app.service.url } }
  return app.service
end

--- Runs version 7 until only waiting or halted work is left.
---@param app table an application with a service
---@return string output
function scenario.run(app)
  local result = app:moontide("run", "--until-idle", app.service.options)
  assert(result.code == 0 or result.code == 75 or result.err:find "moontide: listener 'halting' is halted", result.err)
  return result.out .. result.err
end

--- Sets the host's clock to `seconds` after START, so that the real date does not matter; nil keeps the real time.
--- `more` adds settings.
function scenario.configure(app, seconds, more)
  local schema, settings = "", app.version == 4 and "strict = true," or ""
  if app.version <= 2 then
    schema = [[tables = { SAGA_STEPS = "renamed_steps" },
      aggregates = { meter = { events = "meter_events", snapshots = "meter_snapshots" } },]]
  end
  if app.version == 2 then
    schema = schema .. 'sagas = { ["delivery-watch"] = "watch_sagas" },'
    settings = MESSAGING
  end
  if app.version == 5 then settings = 'installation = "shop",' end
  if app.version == 7 then
    schema = [[sagas = { toll = "toll_sagas" },
      aggregates = { kiosk = { events = "kiosk_events", snapshots = "kiosk_snapshots" } },]]
    settings = MESSAGING .. (app.service and 'http = { allow = { "service.invalid" }, timeout = "2m" },' or "")
  end
  app:configure(([[partitions = 2, workers = 0, lease = {}, clock_offset = %d,
    compaction = { schedule = "none" }, schema = { %s }, %s %s]])
    :format(seconds and START + seconds - os.time() or 0, schema, settings, more or ""))
end

--- Appends the event that version 2 relays, routes and projects.
function scenario.note(app, n)
  app:append { { aggregate_type = "note", aggregate_id = "N-1", type = "note.Written",
    payload = ('{"n":%d}'):format(n) } }
end

--- Emits a typed event of version 2. `detail` is JSON text.
function scenario.move(app, n, detail)
  app:ok("emit", { stdin = ('{"id":"00000000-0000-4000-8000-00000000000%d","type":"parcel.Moved","key":"P-1",'
    .. '"metadata":{"by":"Zoë"},"payload":{"n":%d,"detail":%s}}\n'):format(n, n, detail or "null") })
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

--- The registration of version 3 that is erased.
scenario.ERASED = { id = "00000000-0000-4000-8000-0000000000e1", aggregate_type = "student", aggregate_id = "S-2",
  type = "student.Registered", payload = '{"student":"S-2","name":"Grace Hopper","email":"grace@example.com"}' }

--- Appends events of version 3, each given as { type, stream, payload }. The type begins with the aggregate type.
function scenario.happen(app, ...)
  local events = {}
  for i, event in ipairs { ... } do
    events[i] = { type = event[1], aggregate_type = event[1]:match "%a+", aggregate_id = event[2],
      payload = application.json.encode(event[3]) }
  end
  app:append(events)
end

--- Emits a job of version 3. `options` are further members, as JSON text.
function scenario.remind(app, n, options)
  app:ok("emit", { stdin = ('{"type":"reminder.Due","payload":{"n":%d},%s}\n'):format(n, options) })
end

--- Inserts a row into the source of version 3.
function scenario.sell(app, position, body)
  app.db:execute(("INSERT INTO shop_events VALUES (%d, 'C-1', 'Sold', '%s')")
    :format(position, body or ('{"n":%d}'):format(position)))
end

--- Requests a job of version 3 from SQL.
function scenario.enqueue(app, database, event_type, n)
  app.db:execute(({
    sqlite = "INSERT INTO MOONTIDE_JOB_REQUESTS (event_type, payload, options) VALUES (%s)",
    postgres = "SELECT moontide_enqueue(%s)",
    mysql = "CALL moontide_enqueue(%s)",
  })[database.name]:format(([['%s', '{"n":%d}', '{"priority":-1}']]):format(event_type, n)))
end

--- The sale of version 4 that is only in the archive file.
scenario.ARCHIVED = { id = "00000000-0000-4000-8000-0000000000a4", aggregate_type = "till", aggregate_id = "T-1",
  type = "till.Sold", payload = '{"cents":2,"at":"2020-01-01T12:00:00Z"}', metadata = '{"by":"Zoë"}' }

--- Appends an event of version 5 to each of the orders. An order costs as many euros as its number.
function scenario.order(app, event_type, ...)
  local events = {}
  for i, order in ipairs { ... } do
    events[i] = { event_type, order, { order = order, euros = tonumber(order:match "%d+") } }
  end
  scenario.happen(app, unpack(events))
end

--- Appends events of version 6. `events` has the event types of each saga id, separated by spaces. A type may end in
--- `@STEP/KIND/ROUND`, to answer that message.
function scenario.tell(app, saga, events)
  local ids, list = {}, {}
  for id in pairs(events) do ids[#ids + 1] = id end
  table.sort(ids)
  for _, id in ipairs(ids) do
    for event_type, step, kind, round in events[id]:gmatch "([%a.]+)@?(%a*)/?(%a*)/?(%d*)" do
      local sql = "SELECT %s_id FROM SAGA_STEPS WHERE saga_id = '%s' AND step_name = '%s' AND round = %s"
      local message = step ~= "" and app.db:value(sql:format(kind, id, step, round))
      list[#list + 1] = { aggregate_type = saga, aggregate_id = id, type = event_type,
        payload = ('{"%s":"%s","receipt":"R-1"}'):format(saga, id),
        metadata = message and ('{"command_id":"%s"}'):format(message) or nil }
    end
  end
  app:append(list)
end

--- Replaces the scripts of version 6 that its rollback changed. `name` is "newer" or "handlers".
function scenario.deploy(app, name)
  app:write("handlers/desk.lua", process.read_file(scenario.fixture(6, name .. "/desk.lua")))
end

--- The epoch and digests of each consumer, which stay the same unless it is rebuilt. The first deployment replaces the
--- digest of the code.
---@param app table
---@return table[]
function scenario.declarations(app)
  return app.db:query [[SELECT consumer_name, epoch, sources_digest, key_digest, shape_digest,
    other_code_at FROM CONSUMERS ORDER BY consumer_name]]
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
