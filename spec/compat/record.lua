-- Writes the dumps and recorded answers of the version that MOONTIDE names. See README.md.
local await = require "spec.support.await"
local broker = require "spec.support.broker"
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"
local interface = require "spec.compat.interface"
local json = require("moontide").json
local process = require "spec.support.process"
local scenario = require "spec.compat.scenario"

local VERSION = (function()
  local place = folder.new()
  local printed = place:moontide "--version".out
  place:close()
  return assert(tonumber(printed:match " 0%.(%d+)%.0"), printed)
end)()

local QUESTIONS = {
  "events", "events --topic event-capture", "events --topic read-model:account-summary",
  "read account-summary", "read order-status", "read samples", "read groups", "read mirror",
  "read samples --where raw=AP9=", "read account-summary A-2",
  "sagas list", "sagas show order-fulfilment O-2", "sagas show order-fulfilment O-3", "deadlines list",
  "dead-letters list", "dead-letters show --consumer blocked", "outbox list", "topics list", "status",
}

local QUESTIONS_OF_2 = {
  "jobs list", "jobs list --status done", "jobs counts", "jobs check", "jobs events --type parcel.Moved",
  "jobs events --type parcel.Weighed", "outbox list --status parked", "inbox list", "read note-totals",
  "status note-totals", "schema names",
}

local QUESTIONS_OF_3 = {
  "events --aggregate student", "events --tag course=C-1", "events --topic table:shop", "tags", "forget --export",
  "read students", "read rosters", "read sales", "read strikes", "read workload", "read first-agents",
  "schedules", "jobs list", "jobs list --status scheduled", "jobs counts", "job-requests",
  "outbox list --status scheduled", "sagas list --type shipping --association parcel=P-1", "sagas show shipping O-1",
  "dead-letters list", "status",
}

local QUESTIONS_OF_4 = {
  "events", "events --tag at=2020-02-01T09:00:00Z", "tags", "read tills", "read moments", "state till T-2",
  "state till T-3", "status",
}

local QUESTIONS_OF_5 = {
  "events", "read bands", "read days", "query spent", "state card K-1", "jobs list", "outbox list", "forget --export",
  "sagas show invoice O-1", "sagas show invoice O-2", "sagas show purchase O-0", "status",
}

local QUESTIONS_OF_6 = { "sagas list trip", "deadlines list", "dead-letters list", "jobs list", "status",
  "outbox list --status cancelled", "sagas show visit V-1", "sagas show tour T-1" }

local DETAIL = [[{"label":"Zoë's \\ 茶 🍵","ratio":0.25,"price":"12.5","good":true,"day":"2019-02-28",]]
  .. [["at":"23:59:01.000000002","taken":"2019-02-28T23:59:01.000001003Z","grade":"b","raw":"AP8=",]]
  .. [["ref":"00000000-0000-4000-8000-000000000001","tags":["y","x"],"boxes":[{"sizes":[3,1]},{"sizes":[]}]}]]

local function write_history(app)
  local function run() app:moontide("run", "--until-idle") end -- fails once "halted" has halted
  run()
  app:ok("pause", "paused")
  app:ok("command", "bank.account", "A-1", "open", '{"iban":"DE01"}')
  app:ok("command", "bank.account", "A-1", "deposit", '{"amount":3000000}', "--id", scenario.COMMAND_ID)
  app:ok("command", "bank.account", "A-1", "withdraw", '{"amount":1000000}', "--metadata", '{"by":"Zoë"}')
  app:ok("command", "bank.account", "A-2", "open", '{"iban":"DE02"}')
  app:ok("emit", { stdin = '{"type":"sample.Taken","revision":0,"payload":{"amount":4,"junk":1}}\n' })
  for _, order in ipairs { "O-1", "O-2", "O-3" } do
    app:ok("command", "shop.order", order, "place", '{"customer":"Ada","item":"tea","total":450}')
  end
  scenario.reply(app, "O-1", "payment.Authorized", "stock.Reserved", "shipment.Accepted")
  scenario.reply(app, "O-2", "payment.Authorized")
  scenario.reply(app, "O-3", "payment.Authorized", "stock.SoldOut")
  run()
  app:ok("rebuild", "order-status")
  app:ok("command", "bank.account", "A-2", "close")
  for n = 12, 14 do app:ok("command", "meter", "M-1", "read", json.encode { n = n }) end
  run()
  -- Only a long-running host compacts topics and records its script version.
  local host = app:start("run", "--workers", "1", { env = { MOONTIDE_COMPACTION_SCHEDULE = "50ms" } })
  process.wait_until(function()
    return app:count "SCRIPT_VERSIONS" > 0 and app:count "TOPIC_COMPACTION WHERE compacted_through > 0" == 2
  end, 30, "compaction")
  host:signal "TERM"
  host:wait(30)
  app:ok("rebuild", "groups", "--key", "all")
  app:ok("command", "bank.account", "A-1", "deposit", '{"amount":5}') -- left unprocessed
end

local function output(app, ...)
  local result = app:exec(...)
  assert(result.code == 0, result.err)
  return result.out
end

local function receive_letters(app)
  local redis = broker.start "redis"
  app:on_close(function() redis:stop() end)
  output(app, "redis-cli", "-u", redis.url, "DEL", "letters")
  for n = 1, 2 do
    output(app, "redis-cli", "-u", redis.url, "XADD", "letters", "*", "webhook-id", "m-" .. n,
      "event-type", "letter.Received", "data", json.encode { n = n })
  end
  scenario.configure(app, 10, true, redis:config() .. " app = { redis = true }")
  app:moontide("run", "--until-idle")
  scenario.configure(app, 20, true)
end

-- Runs before the history of version 1, whose last event must stay unprocessed.
local function write_history_of_2(app)
  local function run() app:moontide("run", "--until-idle") end -- exits with 75 once a job waits for its retry
  local current = app:read "handlers/note_totals.lua"
  app:write("handlers/note_totals.lua", process.read_file(scenario.fixture(2, "previous/note_totals.lua")))
  app:ok("run", "--until-idle")
  app:ok("outbox", "pause", "archive")
  app:ok("jobs", "pause", "resting")
  for n = 1, 2 do scenario.note(app, n) end
  run()
  app:write("handlers/note_totals.lua", current)
  app:ok("rebuild", "note-totals", "--side-by-side", "--keep", "3650d")
  process.wait_until(function()
    run()
    return app:moontide("status", "note-totals", "--json").out:find '"KEPT"'
  end, 60, "the switch")
  scenario.note(app, 3) -- the kept table lacks this event
  scenario.move(app, 1, DETAIL)
  for n = 2, 3 do scenario.move(app, n) end
  receive_letters(app)
end

local function leave_work_of_2(app)
  scenario.note(app, 4)
  app:ok("emit", { stdin = '{"type":"parcel.Weighed","payload":{"n":7}}\n' })
end

local function write_history_of_3(app, database)
  local function run() app:ok("run", "--until-idle") end
  local function decide(name, args) app:ok("decide", name, json.encode(args)) end
  app.db:execute [[CREATE TABLE shop_events
    (seq BIGINT PRIMARY KEY, stream VARCHAR(20), kind VARCHAR(20), body VARCHAR(100))]]
  scenario.configure(app, -9000, true) -- three hours begin before the recording ends
  run()
  app:ok("schedules", "pause", "nightly")
  scenario.configure(app, 0, true)

  decide("register", { student = "S-1", name = "Ada Lovelace", email = "ada@example.com" })
  app:append { scenario.ERASED }
  for _, student in ipairs { "S-1", "S-2" } do decide("join", { course = "C-1", student = student }) end

  scenario.remind(app, 1, '"after":"2h","unique":"kept"')
  scenario.remind(app, 2, '"after":"2h","unique":"replaced"')
  scenario.remind(app, 3, '"after":"2h","unique":"cancelled"')
  scenario.remind(app, 4, '"at":"2020-01-01T17:00:00Z","priority":5')
  scenario.remind(app, 5, '"at":"2020-01-01T17:00:00Z","priority":-5')
  scenario.remind(app, 9, '"key":"failing"')
  app:ok("emit", { stdin = '{"type":"desk.Survey","payload":{"n":1}}\n' })
  scenario.enqueue(app, database, "reminder.Unknown", 0)

  scenario.happen(app,
    { "order.Placed", "O-1", { order = "O-1" } }, { "order.Placed", "O-2", { order = "O-2" } },
    { "order.Packed", "O-1", { order = "O-1", parcel = "P-1" } },
    { "order.Packed", "O-1", { order = "O-1", parcel = "P-3" } },
    { "order.Unpacked", "O-1", { order = "O-1", parcel = "P-3" } },
    { "parcel.Scanned", "P-1", { parcel = "P-1", n = 1 } },
    { "parcel.Scanned", "P-2", { parcel = "P-2", n = 2 } }, { "parcel.Scanned", "P-2", { parcel = "P-2", n = 3 } },
    { "ticket.Assigned", "T-1", { agent = "ann" } }, { "ticket.Assigned", "T-2", { agent = "ann" } })
  scenario.sell(app, 1)
  scenario.sell(app, 2, "no JSON")
  scenario.sell(app, 3)
  run()
  app:ok("forget", "student=S-2") -- stays partial, because the address is in an unsent message
  run()

  -- Left unprocessed. Where hosts index the tags, the event is not indexed either.
  scenario.happen(app, { "student.Registered", "S-3", { student = "S-3", name = "Alan", email = "alan@example.com" } })
  scenario.sell(app, 4)
  scenario.enqueue(app, database, "reminder.Due", 6)
end

local function write_history_of_4(app, database)
  local function run() app:ok("run", "--until-idle") end
  local function sell(till, cents, ...) app:ok("command", "till", till, "sell", json.encode { cents = cents }, ...) end
  scenario.configure(app, -90 * 86400, true) -- recent command results would keep a stream from being archived
  run()
  sell("T-1", 1)
  app:append { scenario.ARCHIVED }
  sell("T-1", 3)
  app:ok("command", "till", "T-1", "finish")
  sell("T-2", 10)
  sell("T-2", 20)

  scenario.configure(app, 0, true)
  app:ok("close", "till", "T-2")
  sell("T-3", 100, "--id", scenario.COMMAND_ID)
  sell("T-3", 200)
  app:ok("decide", "book", '{"at":"2020-02-01T10:00:00+01:00","guest":"Ada"}')
  app:ok("decide", "issue", '{"first":70}')
  run()
  app:ok("archive", "--closed-before", "1d", "--to", "tills.archive")
  process.write_file(scenario.fixture(4, database.name .. ".archive"), app:read "tills.archive")
  sell("T-3", 300) -- left unprocessed
end

local function write_history_of_5(app, database)
  local function run() app:ok("run", "--until-idle") end
  local function use(cents) app:ok("command", "card", "K-1", "use", json.encode { cents = cents }) end
  local current = app:read "handlers/orders.lua"
  app:write("handlers/orders.lua", process.read_file(scenario.fixture(5, "previous/orders.lua")))
  run()
  scenario.order(app, "order.Placed", "O-0", "O-1", "O-2")
  scenario.order(app, "order.Closed", "O-0", "O-2")
  run()
  app:write("handlers/orders.lua", current)
  -- Only a long-running host records its script version.
  local host = await.running(app, "run", "--workers", "1")
  await.state(host, "the version", function() return app:count "SCRIPT_VERSIONS WHERE outcome = 'LIVE'" > 0 end)
  host:signal "TERM"
  host:wait(30)

  scenario.order(app, "order.Placed", "O-2", "O-3")
  app:ok("emit", { stdin = json.encode { id = scenario.COMMAND_ID, type = "fee.Due", payload = { n = 8 } } })
  scenario.enqueue(app, database, "fee.Due", 9)
  scenario.happen(app, { "customer.Joined", "C-1", { customer = "C-1", email = "ada@example.com" } },
    { "customer.Joined", "C-2", { customer = "C-2", email = "grace@example.com" } })
  use(110)
  use(120)
  run()
  app:ok("forget", "customer=C-2")
  run()
  use(130) -- left unprocessed
end

local function write_trips_of_6(app)
  local function run() app:moontide("run", "--until-idle") end -- exits with 75 while work waits
  local function tell(events)
    scenario.tell(app, "trip", events)
    run()
  end
  local function order(subcommand, ...) app:ok("sagas", subcommand, "trip", ...) end
  local function book(ids)
    local events = {}
    for id in ids:gmatch "%S+" do events[id] = "trip.Booked" end
    tell(events)
  end

  scenario.configure(app, -3 * 3600, true)
  run()
  book "timed-out declined-late overdue"
  order("retry", "timed-out")
  run()
  tell { ["declined-late"] = "pay.Done", overdue = "pay.Done pack.Done" }

  scenario.configure(app, -300, true)
  book "rejected cut bounced cancelled stopped replaced replaced-declined replaced-undo doubled confirmed \z
    to-cancel to-retry to-confirm to-replace to-supply"
  tell { ["declined-late"] = "pack.Refused", overdue = "trip.Cancelled trip.Booked mail.Done", cut = "pay.Refused",
    bounced = "pay.Done pack.Done ship.Done mail.Refused", cancelled = "trip.Cancelled",
    ["replaced-undo"] = "pay.Done pack.Refused" }
  for _, id in ipairs { "timed-out", "cut", "to-cancel" } do order("retry", id) end
  for _, id in ipairs { "replaced", "replaced-declined", "replaced-undo", "doubled" } do
    order("retry", id, "--fresh", "--force")
  end
  order("cancel", "stopped")
  order("confirm", "confirmed", "pay", "--payload", '{"receipt":"R-2"}')
  run()
  order("confirm", "stopped", "pay")
  tell { ["replaced-declined"] = "pay.Refused@pay/command/1",
    doubled = "pay.Done@pay/command/2 pay.Done@pay/command/1" }
end

-- Deploys the newer scripts twice, and goes back each time. The digit of a stream is the stage of its event.
local function write_rollbacks_of_6(app)
  local function run() app:moontide("run", "--until-idle") end
  local function deploy(name)
    scenario.deploy(app, name)
    run()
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
  run()
  deploy "handlers"
  happen(2)
  run()
  app:ok("pause", "audit") -- its range ends, but gets no dead letters yet
  deploy "newer"
  app:ok("pause", "office") -- it must skip the events that `files` handles from here on
  happen(3)
  app:append { { aggregate_type = "card", aggregate_id = "K-1", type = "card.Frozen" } }
  scenario.tell(app, "visit", { ["V-1"] = "visit.Begun" })
  scenario.tell(app, "tour", { ["T-1"] = "tour.Begun" })
  run()
  deploy "handlers"
  happen(4)
  scenario.tell(app, "visit", { ["V-1"] = "greet.Done" })
  scenario.tell(app, "tour", { ["T-1"] = "stay.Done" })
  run()
end

local function write_history_of_6(app)
  write_trips_of_6(app)
  write_rollbacks_of_6(app)

  -- Only a long-running host records its activity. The figures have expired when the questions are asked.
  scenario.configure(app, -120, true)
  local host = await.running(app, "run", "--workers", "1")
  scenario.happen(app, { "bill.Due", "B-1", {} }, { "bill.Due", "rejected", {} })
  scenario.tell(app, "bill", { ["B-1"] = ("bill.Late "):rep(20) }) -- a busiest key
  app:ok("emit", { stdin = json.encode { id = scenario.COMMAND_ID, type = "fee.Due", payload = { n = 1 } } })
  await.state(host, "the activity", function()
    return app:count [[MOONTIDE_STATE WHERE kind = 'figures' AND value LIKE '%"reminders","key"%']] > 0
  end)
  host:signal "TERM"
  host:wait(30)

  -- Left unprocessed.
  app:ok("sagas", "cancel", "trip", "to-cancel")
  app:ok("sagas", "retry", "trip", "to-retry")
  app:ok("sagas", "confirm", "trip", "to-confirm", "pay")
  app:ok("sagas", "retry", "trip", "to-replace", "--fresh")
  app:ok("sagas", "confirm", "trip", "to-supply", "pay", "--payload", '{"receipt":"R-3"}')
end

-- Each writes a version's history, and returns the questions about it.
local HISTORIES = {
  function(app)
    write_history(app)
    return QUESTIONS
  end,
  function(app)
    write_history_of_2(app)
    write_history(app)
    leave_work_of_2(app)
    local questions = { unpack(QUESTIONS) }
    for _, line in ipairs(QUESTIONS_OF_2) do questions[#questions + 1] = line end
    return questions
  end,
  function(app, database)
    write_history_of_3(app, database)
    return QUESTIONS_OF_3
  end,
  function(app, database)
    write_history_of_4(app, database)
    return QUESTIONS_OF_4
  end,
  function(app, database)
    write_history_of_5(app, database)
    return QUESTIONS_OF_5
  end,
  function(app)
    write_history_of_6(app)
    local questions = { unpack(QUESTIONS_OF_6) }
    for id in app.db:value "SELECT DISTINCT saga_id FROM SAGA_STEPS WHERE failure_reason IS NOT NULL ORDER BY 1"
      :gmatch "%S+" do
      questions[#questions + 1] = "sagas show trip " .. id
    end
    return questions
  end,
}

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
  it("records version " .. VERSION, function()
    local app = scenario.new(database, VERSION)
    finally(function() app:close() end)
    local host_name = output(app, "uname", "-n"):gsub("\n", ""):gsub("%p", "%%%0")
    local function save(extension, text)
      text = text:gsub("%f[%w]" .. host_name .. "%f[%W]", "old-host")
        :gsub(app:file "tills.archive":gsub("%p", "%%%0"), "/archives/tills.archive")
      process.write_file(scenario.fixture(VERSION, database.name .. extension), text)
    end
    scenario.configure(app, 0, true)
    local questions = HISTORIES[VERSION](app, database)
    save(".sql", DUMP[database.name](app))
    -- The specs ask a restored copy, in which PostgreSQL's tag trigger counts as replaced.
    local restored, answers = scenario.restore(database, VERSION), {}
    app:on_close(function() restored:close() end)
    for i, line in ipairs(questions) do
      local answer = scenario.ask(restored, line)
      assert.are_not.equal(64, answer.code, line)
      answers[i] = json.encode(answer) .. "\n"
    end
    save(".ndjson", table.concat(answers))
  end)
end)

it("records the options and defaults", function()
  process.write_file(scenario.fixture(VERSION, "interface.txt"), table.concat(interface(), "\n") .. "\n")
end)
