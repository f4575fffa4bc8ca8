-- Records the release that MOONTIDE names: its dumps, answers, keys and interface. See README.md.
local await = require "spec.support.await"
local broker = require "spec.support.broker"
local dialect = require "spec.support.dialect"
local interface = require "spec.compat.interface"
local json = require("moontide").json
local process = require "spec.support.process"
local scenario = require "spec.compat.scenario"

local run = scenario.run

local VERSION = 7
local ANSWERS = { down = 503, declined = 402, busy = 202, hang = "hang" }

local QUESTIONS = {
  "events", "events --topic event-capture", "events --aggregate kiosk", "tags", "topics list", "status",
  "read recoded", "read rebuilt", "read rebuilt-recoded", "read new-name", "read shapes", "state till T-1",
  "state kiosk K-1", "sagas list", "sagas list --state stuck", "sagas list --state unresolved",
  "sagas list --type shipping --association parcel=P-1", "deadlines list", "deadlines list --text bell",
  "dead-letters list", "dead-letters list --text rollback", "jobs list", "jobs list --status done",
  "jobs list --status failed", "jobs list --status scheduled", "jobs list --unique kept", "jobs list --text succeeded",
  "jobs counts", "jobs check", "jobs events --type task.Due", "job-requests", "schedules", "outbox list",
  "outbox list --status parked", "outbox list --status scheduled", "outbox list --status cancelled", "inbox list",
  "forget --export",
}

-- Each row of a query completes a question.
local DETAILS = {
  { "sagas show", "SELECT saga_type, saga_id FROM SAGA_INSTANCES UNION SELECT saga_type, saga_id FROM toll_sagas" },
  { "dead-letters show --consumer", [[SELECT DISTINCT consumer_name FROM CONSUMERS c
    JOIN CONSUMER_UNDELIVERED_MESSAGES ON c.id = consumer_id]] },
  { "jobs show", "SELECT id FROM MOONTIDE_JOBS" },
  { "inbox show", "SELECT id FROM MOONTIDE_INBOX_LETTERS" },
}

local function output(app, ...)
  local result = app:exec(...)
  assert(result.code == 0, result.err)
  return result.out
end

local function emit(app, event_type, n, options)
  options = options or {}
  options.type, options.payload = event_type, { n = n }
  app:ok("emit", { stdin = json.encode(options) })
end

local function tell(app, saga, events)
  scenario.tell(app, saga, events)
  run(app)
end

local function start(app, saga, event_type, ids)
  local events = {}
  for id in ids:gmatch "%S+" do events[id] = event_type end
  tell(app, saga, events)
end

local function write_note(app, n)
  scenario.happen(app, { "note.Written", "N-" .. n, { note = "N-" .. n, euros = n } })
  run(app)
end

local function write_changes(app)
  local current = app:read "handlers/changes.lua"
  app:write("handlers/changes.lua", process.read_file(scenario.fixture(VERSION, "previous/changes.lua")))
  run(app)
  write_note(app, 1)
  emit(app, "task.Orphaned", "plain", { after = "1h" })
  app:write("handlers/changes.lua", (current:gsub('(by "euros", on = %S+ %S+ = )double', "%1count")))
  for _, name in ipairs { "dropped", "retired" } do app:ok("unsubscribe", name) end
  for _, name in ipairs { "rebuilt", "rebuilt-recoded" } do app:ok("rebuild", name) end
  write_note(app, 2)
  app:write("handlers/changes.lua", current)
  write_note(app, 3)
  app:ok("rebuild", "rebuilt")
end

-- The work whose timeouts and retries come due during the recording.
local function write_early_work(app)
  app:ok("outbox", "pause", "partner")
  app:ok("schedules", "pause", "nightly")
  start(app, "trip", "trip.Booked", "timed-out declined-late overdue")
  app:ok("sagas", "retry", "trip", "timed-out")
  run(app)
  tell(app, "trip", { ["declined-late"] = "pay.Done", overdue = "pay.Done pack.Done" })
  start(app, "sale", "sale.Begun", "pay-down.early ship-down.early ship-declined.refund-down.early mail-down.early")
  start(app, "alarm", "alarm.Set", "failed held pending")
  tell(app, "alarm", { held = "alarm.Touched alarm.Touched", absent = "alarm.Touched" })
  emit(app, "task.Retried", "fail", { priority = 3, unique = "retried" })
  app:ok("jobs", "pause", "urgent")
  emit(app, "task.Urgent", "plain")
  run(app)
end

local function write_trips(app)
  local function order(subcommand, ...) app:ok("sagas", subcommand, "trip", ...) end
  start(app, "trip", "trip.Booked", "rejected cut bounced cancelled stopped replaced replaced-declined replaced-undo \z
    doubled confirmed to-cancel to-retry to-confirm to-replace to-supply")
  tell(app, "trip", { ["declined-late"] = "pack.Refused", overdue = "trip.Cancelled trip.Booked mail.Done",
    cut = "pay.Refused", bounced = "pay.Done pack.Done ship.Done mail.Refused", cancelled = "trip.Cancelled",
    ["replaced-undo"] = "pay.Done pack.Refused" })
  for _, id in ipairs { "timed-out", "cut", "to-cancel" } do order("retry", id) end
  for _, id in ipairs { "replaced", "replaced-declined", "replaced-undo", "doubled" } do
    order("retry", id, "--fresh", "--force")
  end
  order("cancel", "stopped")
  order("confirm", "confirmed", "pay", "--payload", '{"receipt":"R-2"}')
  run(app)
  order("confirm", "stopped", "pay")
  tell(app, "trip", { ["replaced-declined"] = "pay.Refused@pay/command/1",
    doubled = "pay.Done@pay/command/2 pay.Done@pay/command/1" })
end

local function write_calls(app)
  start(app, "sale", "sale.Begun", "done pay-down pay-busy pay-declined ship-down ship-declined.refund-down \z
    pay-down.fresh pay-down.stopped")
  app:ok("sagas", "retry", "sale", "pay-down.fresh", "--fresh", "--force")
  tell(app, "sale", { ["pay-down.stopped"] = "sale.Stopped" })
end

local function write_faults(app)
  for key in ("error error permanent long sql unique limit"):gmatch "%S+" do
    scenario.happen(app, { "fault.Raised", key, {} })
  end
  scenario.happen(app, { "fault.Typed", "upcast", { n = 1 } }, { "fault.Typed", "revision", { n = 1 } })
  -- As from a writer that checks nothing.
  app.db:execute "UPDATE EVENT_STORE SET event_revision = 0 WHERE aggregate_id = 'upcast'"
  app.db:execute "UPDATE EVENT_STORE SET event_revision = 2 WHERE aggregate_id = 'revision'"
  scenario.happen(app, { "fault.Passing", "error", {} }, { "fault.Fatal", "error", {} }, { "fault.Called", "C-1", {} },
    { "fault.Shaped", "key", { key = true } }, { "fault.Shaped", "state", { key = "state", n = "text" } },
    { "box.Ordered", "B-1", { shipping = "B-1" } }, { "box.Ordered", "B-2", { shipping = "B-2" } },
    { "box.Packed", "B-1", { shipping = "B-1", parcel = "P-1" } },
    { "parcel.Scanned", "P-1", { parcel = "P-1", n = 1 } },
    { "parcel.Scanned", "P-2", { parcel = "P-2", n = 2 } }, { "parcel.Scanned", "P-2", { parcel = "P-2", n = 3 } },
    { "bill.Due", "B-1", {} }, { "bill.Due", "rejected", {} })
  scenario.sell(app, 1)
  scenario.sell(app, 2, "no JSON")
  scenario.sell(app, 3)
  run(app)
end

local function receive_letters(app)
  local redis = broker.start "redis"
  app:on_close(function() redis:stop() end)
  output(app, "redis-cli", "-u", redis.url, "DEL", "letters")
  for n = 1, 2 do
    output(app, "redis-cli", "-u", redis.url, "XADD", "letters", "*", "webhook-id", "m-" .. n,
      "event-type", "letter.Received", "data", json.encode { n = n })
  end
  scenario.configure(app, -900, redis:config() .. " app = { redis = true }")
  run(app)
end

local function write_jobs(app, database)
  app:ok("jobs", "resume", "urgent")
  app:ok("jobs", "pause", "resting")
  for n in ("plain fail refuse mimic token snooze"):gmatch "%S+" do emit(app, "task.Due", n) end
  for _, n in ipairs { "fail", "refuse" } do emit(app, "task.Watched", n) end
  for _, n in ipairs { "fail", "plain" } do emit(app, "task.Ordered", n, { key = "O-1" }) end
  for _, unique in ipairs { "kept", "withdrawn" } do
    emit(app, "task.Due", unique, { after = "2h", unique = unique })
  end
  emit(app, "task.Due", "urgent", { after = "2h", priority = -5 })
  emit(app, "task.Paused", "plain")
  emit(app, "task.Paused", "first", { priority = -1, unique = "first" })
  emit(app, "task.Retried", "token")
  emit(app, "fee.Due", 1, { id = scenario.COMMAND_ID })
  scenario.enqueue(app, database, "task.Unknown", 1)
  scenario.enqueue(app, database, "task.Due", 2) -- fails, because `n` is no text
  scenario.happen(app, { "task.Withdrawn", "withdrawn", {} }, { "post.Wanted", "P-1", { n = "plain" } },
    { "post.Wanted", "P-2", { n = "refused" } }, { "post.Wanted", "P-2", { n = "plain" } },
    { "post.Wanted", "P-3", { n = "plain", after = "3h" } })
  run(app)
end

local function write_stores(app)
  for _, stream in ipairs { { "till", "T-1" }, { "till", "T-2" }, { "kiosk", "K-1" } } do
    for cents = 1, 3 do app:ok("command", stream[1], stream[2], "sell", json.encode { cents = cents }) end
  end
  scenario.configure(app, -800, "strict = true") -- stores the digest of the arguments
  app:ok("command", "till", "T-1", "sell", '{"cents":100}', "--id", scenario.COMMAND_ID)
  scenario.configure(app, -790)
  app:ok("close", "till", "T-2")
  scenario.happen(app, { "customer.Joined", "C-1", { customer = "C-1", email = "ada@example.com" } },
    { "customer.Joined", "C-2", { customer = "C-2", email = "grace@example.com" } })
  run(app)
  app:ok("forget", "customer=C-2")
  run(app)
end

-- Deploys the newer scripts twice, and goes back each time. The digit of a stream is the stage of its event.
local function write_rollbacks(app)
  local function deploy(name)
    scenario.deploy(app, name)
    run(app)
  end
  local function happen(stage)
    local events = {}
    for i, name in ipairs { "order order.Placed", "order order.Refunded", "order order.Closed", "invoice Counted",
      "cart cart.Emptied" } do
      local aggregate, event_type = name:match "(%S+) (%S+)"
      events[i] = { aggregate_type = aggregate, aggregate_id = aggregate .. stage, type = event_type }
    end
    app:append(events)
  end

  deploy "newer"
  happen(1)
  run(app)
  deploy "handlers"
  happen(2)
  run(app)
  app:ok("pause", "audit") -- its range ends, but gets no dead letters yet
  deploy "newer"
  app:ok("pause", "office") -- it must skip the events that `files` handles from here on
  happen(3)
  app:append { { aggregate_type = "card", aggregate_id = "K-1", type = "card.Frozen" } }
  scenario.tell(app, "visit", { ["V-1"] = "visit.Begun" })
  scenario.tell(app, "tour", { ["T-1"] = "tour.Begun" })
  run(app)
  deploy "handlers"
  happen(4)
  scenario.tell(app, "visit", { ["V-1"] = "greet.Done" })
  scenario.tell(app, "tour", { ["T-1"] = "stay.Done" })
  run(app)
end

local function await_job(app, host, condition)
  await.state(host, condition, function() return app:count("MOONTIDE_JOBS WHERE " .. condition) > 0 end)
end

-- Starts a host, and returns it while one of its jobs awaits a response.
local function start_hanging(app, event_type)
  local host, before = await.running(app, "run", "--workers", "1", app.service.options), #app.service:requests()
  emit(app, event_type, "hang")
  await.state(host, "the request", function()
    local requests = app.service:requests()
    return #requests > before and requests[#requests].n == "hang"
  end)
  return host
end

local function kill(host)
  host:signal_all "KILL"
  host:wait(30)
end

-- The next host finds the first job crashed. The last host leaves jobs that are running, postponed and failing.
local function write_crashes(app, database)
  scenario.configure(app, -400)
  app:ok("jobs", "pause", "urgent")
  emit(app, "task.Urgent", "spin")
  kill(start_hanging(app, "task.Watched"))

  scenario.configure(app, -200)
  local host = start_hanging(app, "task.Retried")
  await_job(app, host, "status = 'failed' AND last_error LIKE 'crash:%'")
  scenario.tell(app, "bill", { ["B-1"] = ("bill.Late "):rep(20) }) -- a busiest key
  await.state(host, "the activity", function()
    return app:count [[MOONTIDE_STATE WHERE kind = 'figures' AND value LIKE '%"reminders","key"%']] > 0
  end)
  local lock = not database.one_writer and app.db:hold "BEGIN; SELECT n FROM tallies FOR UPDATE;"
  emit(app, "task.Due", "lock")
  if lock then await_job(app, host, "last_error LIKE 'conflict: postponed, wait 3%'") end
  app:ok("jobs", "resume", "urgent")
  await_job(app, host, "id IN (SELECT job_id FROM MOONTIDE_JOB_DETAILS WHERE hook_tries > 0) AND status <> 'failed'")
  kill(host)
  if lock then lock.release() end
end

local function leave_requests(app, database)
  scenario.configure(app, 0)
  app:ok("sagas", "cancel", "trip", "to-cancel")
  app:ok("sagas", "retry", "trip", "to-retry")
  app:ok("sagas", "confirm", "trip", "to-confirm", "pay")
  app:ok("sagas", "retry", "trip", "to-replace", "--fresh")
  app:ok("sagas", "confirm", "trip", "to-supply", "pay", "--payload", '{"receipt":"R-3"}')
  scenario.enqueue(app, database, "fee.Due", 3)
  scenario.tell(app, "sale", { unprocessed = "sale.Begun" })
end

-- These columns ignore clock_offset. With the day of the recording, the killed host could seem alive in a replay.
local function backdate(app)
  for name, column in pairs { PARTITION_INSTANCES = "expires_at", SCRIPT_VERSIONS = "seen_at",
    HIGH_WATER_MARK_STORE = "lease_expires_at", MOONTIDE_SCHEDULES = "seen_at",
    MOONTIDE_JOB_REQUESTS = "requested_at" } do
    app.db:execute(("UPDATE %s SET %s = '%s' WHERE %s IS NOT NULL")
      :format(name, column, app.db:moment "2020-01-01T11:59:00.000000Z", column))
  end
end

local function write_history(app, database)
  scenario.service(app):answer(ANSWERS)
  app.db:execute [[CREATE TABLE shop_events
    (seq BIGINT PRIMARY KEY, stream VARCHAR(20), kind VARCHAR(20), body VARCHAR(100))]]
  scenario.configure(app, -3 * 3600)
  write_changes(app)
  app.db:execute "INSERT INTO tallies VALUES ('locked', 0)"
  write_early_work(app)
  receive_letters(app)
  scenario.configure(app, -800)
  write_trips(app)
  write_calls(app)
  write_stores(app)
  write_rollbacks(app)
  write_jobs(app, database)
  write_faults(app)
  write_crashes(app, database)
  leave_requests(app, database)
  backdate(app)
end

local function questions(app)
  local lines = { unpack(QUESTIONS) }
  for _, detail in ipairs(DETAILS) do
    for row in app.db:value(detail[2] .. " ORDER BY 1"):gmatch "[^\n]+" do
      lines[#lines + 1] = detail[1] .. " " .. row:gsub("|", " ")
    end
  end
  return lines
end

local DUMP = {}

function DUMP.sqlite(app)
  return "PRAGMA journal_mode = WAL;\n" .. output(app, "sqlite3", app.db.path, ".dump")
end

-- A routine's version is a comment, and the host reads it.
local function version_only(comment) return comment:find "moontide routine version" and comment or "" end

function DUMP.postgres(app)
  return (output(app, "pg_dump", app.db.url, "--no-owner", "--rows-per-insert=100", "--schema=" .. app.db.schema)
    :gsub("\n%-%-[^\n]*", version_only):gsub("\n\\%l*restrict %w+", ""):gsub("\nCREATE SCHEMA [^\n]*", "")
    :gsub("\nSELECT pg_catalog.set_config[^\n]*", ""):gsub(app.db.schema .. "%.", "")
    :gsub(app.db.schema, "@schema@"):gsub("\n\n+", "\n"))
end

function DUMP.mysql(app)
  local words = { "--no-defaults", "--compact", "--routines", "--hex-blob", app.db.database }
  for _, word in ipairs(app.db.words) do
    if not (word:find "^%-%-init" or not word:find "=") then words[#words + 1] = word end
  end
  words[#words + 1] = { env = { MYSQL_PWD = app.db.password } }
  return "SET foreign_key_checks = 0;\n" .. output(app, "mariadb-dump", unpack(words))
    :gsub(" DEFINER=%S+", ""):gsub("/%*M?!999999[^\n]*\n", ""):gsub("/%*!40101 [^\n]*\n", "")
end

dialect.each(function(database)
  it("records the database", function()
    local app = scenario.new(database, VERSION)
    finally(function() app:close() end)
    assert.matches((" 0.%d.0"):format(VERSION), app:ok "--version", 1, true)
    local host_name = output(app, "uname", "-n"):gsub("\n", ""):gsub("%p", "%%%0")
    local function save(extension, text)
      text = text:gsub("%f[%w]" .. host_name .. "%f[%W]", "old-host")
      process.write_file(scenario.fixture(VERSION, database.name .. extension), text)
    end
    write_history(app, database)
    save(".sql", DUMP[database.name](app))

    -- The specs ask a restored copy, in which PostgreSQL's tag trigger counts as replaced.
    local restored, answers = scenario.load(database, VERSION), {}
    app:on_close(function() restored:close() end)
    for i, line in ipairs(questions(app)) do
      local answer = scenario.ask(restored, line)
      assert.are_not.equal(64, answer.code, line)
      answers[i] = json.encode(answer) .. "\n"
    end
    save(".ndjson", table.concat(answers))
    save(".keys", dofile(scenario.fixture(VERSION, "finish.lua"))(restored))
  end)
end)

it("records the options and defaults", function()
  process.write_file(scenario.fixture(VERSION, "interface.txt"), table.concat(interface(), "\n") .. "\n")
end)
