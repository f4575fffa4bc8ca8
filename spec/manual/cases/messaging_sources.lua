-- Examples of the pages about other programs' data: sources, imports, events from SQL and other outboxes.
local assert = require "luassert"
local json = require("moontide").json
local manual = require "spec.support.manual"
local sets = require "spec.support.manual_settings"

local cases = {}

local UNUSED = 'return moontide.event_type "Unused" {}'
local CONFIGURATION, LEGACY = "sources: Other programs' data", "sources: Other programs' data (2)"

local READERS = [[return moontide.projection "readers" { source = "table:legacy",
  on = { Borrowed = function(book, event) book.reader = event.payload.reader end } }]]

cases[CONFIGURATION] = sets { strict = true, ["databases.legacy"] = "sqlite:legacy.db" }

-- The table is in the host's database here, so that each database reads it.
local function read_loan_log(case, script, action, details)
  local host = case:open((script:gsub('database = "legacy",', case.dialect == "mysql" and 'settle = "5s",' or "")))
  case.rig:query "CREATE TABLE loan_log (seq INTEGER PRIMARY KEY AUTOINCREMENT, book TEXT, action TEXT, details TEXT)"
  for _ = 1, 2 do host:query("INSERT INTO loan_log (book, action, details) VALUES ('B-180', ?, ?)", action, details) end
  case:run()
  assert.same({ ["B-180"] = { times = 2, last_reader = "Ada" } }, host:read "legacy-loans")
end

cases[LEGACY] = manual.everywhere(function(case, code)
  read_loan_log(case, code, "Borrowed", '{"reader": "Ada"}')
end)

cases["sources: Describing the table (2)"] = manual.everywhere(function(case, code)
  local script = manual.code(LEGACY):gsub("columns =", function(key) return code .. ", " .. key end)
  read_loan_log(case, script, "org.example.Borrowed", "<event><reader>Ada</reader></event>")
end)

-- Message DB's table without its schema, which SQLite lacks.
local function read_message_db(case, code)
  local source = code:gsub('database = "legacy"', 'table = "messages"')
  local host = case:open { "return " .. source, READERS }
  case.rig:query [[CREATE TABLE messages (global_position INTEGER PRIMARY KEY AUTOINCREMENT, position INTEGER,
    time TEXT, stream_name TEXT, type TEXT, data TEXT, metadata TEXT, id TEXT)]]
  host:query([[INSERT INTO messages (position, time, stream_name, type, data, id)
    VALUES (0, '2025-03-01 08:00:00', 'book-180', 'Borrowed', ?, 'm-1')]], '{"reader": "Ada"}')
  case:run()
  assert.same({ ["book-180"] = { reader = "Ada" } }, host:read "readers")
end

cases["sources: Describing the table"] = read_message_db
cases["sources: Gaps and late commits"] = read_message_db

cases["rules/sources: Speed"] = { postgres = function(case, code)
  case:open(UNUSED)
  case.db:execute "CREATE TABLE emt_messages (global_position BIGINT)"
  case.db:client(code)
  assert.matches("(global_position)", case.db:value [[SELECT indexdef FROM pg_indexes
    WHERE schemaname = current_schema() AND tablename = 'emt_messages']], 1, true)
end }

cases["rules/sources: Testing a source"] = function(case, code)
  local app = case:folder { ["moontide.conf.lua"] = manual.code(CONFIGURATION),
    ["handlers/legacy.lua"] = manual.code(LEGACY),
    ["spec/example_spec.lua"] = manual.script('local testing = require "moontide.testing"\nit("runs", function()\n'
      .. code .. "end)") }
  assert.matches("\n1%.%.1\n", manual.succeeds(app:moontide("test", "-o", "TAP", { env = { DATABASE_URL = "" } })))
end

-- Imports the input twice, and returns the fields of the only event.
local function import(case, code, format, input)
  local app = case:folder { ["map.lua"] = code, ["handlers/example.lua"] = manual.script(UNUSED) }
  for _ = 1, 2 do manual.succeeds(app:moontide("append", "--map=map.lua", "--format=" .. format, { stdin = input })) end
  local event = json.decode(manual.succeeds(app:moontide("events", "--json"))) -- fails unless there is exactly one
  return { event.aggregate_type, event.aggregate_id, event.type, event.occurred_at, event.payload }
end

cases["sources: Importing a file"] = function(case, code)
  assert.same({ "library.book", "B-182", "book.Lent", "2019-05-06T00:00:00.000000Z", { reader = "Ada" } },
    import(case, code, "csv", "no,book,reader,day\n1,B-182,Ada,2019-05-06\n"))
end

cases["rules/sources: Mapping records"] = function(case, code)
  assert.same({ "order", "O-1", "order.Paid", "1970-01-02T00:00:00.000000Z", { id = "O-1" } },
    import(case, code, "json", '{"kind":"ping"}\n{"id":7,"kind":"order.Paid","created":86400,"order":{"id":"O-1"}}\n'))
end

local function with_users(case)
  local host = case:open(UNUSED)
  case.db:execute "CREATE TABLE users (email VARCHAR(100))"
  return host
end

local ADA = { key = "ada@example.com", payload = { email = "ada@example.com" }, count = 1 }

cases["sources: Emitting events from SQL"] = { postgres = function(case, code)
  local host = with_users(case)
  case.db:client((code:gsub("COMMIT", "ROLLBACK")))
  assert.same({}, host:emitted "user.Created")
  case.db:client(code)
  assert.emitted(host, "user.Created", ADA)
end }

local function announce_user(case, code)
  local host = with_users(case)
  case.db:client(code)
  case.db:client "INSERT INTO users VALUES ('ada@example.com')"
  assert.emitted(host, "user.Created", ADA)
end

cases["rules/sources: Triggers on PostgreSQL"] = { postgres = announce_user }
cases["rules/sources: Triggers on MariaDB and MySQL"] = { mysql = announce_user }
cases["rules/sources: Triggers on SQLite"] = { sqlite = announce_user }

cases["sources: Relaying another outbox"] = manual.everywhere(function(case, code)
  -- The schema "app" becomes the one of this case, which no other spec uses.
  case:open(UNUSED)
  local schema = case.db.schema or case.db.database or "main"
  case.db:execute [[CREATE TABLE legacy_outbox (id BIGINT PRIMARY KEY, event_id VARCHAR(36), type VARCHAR(50),
      payload VARCHAR(100), aggregate_id VARCHAR(20), sent_at TIMESTAMP NULL);
    INSERT INTO legacy_outbox VALUES (1, 'e-1', 'order.Placed', '{"total": 10}', 'O-1', NULL);]]
  local host = case:deploy((code:gsub("app%.outbox", schema .. ".legacy_outbox")))
  local sent = case.rig:relay()[1]
  assert.same({ "supplier", "order.Placed", { total = 10 } }, { sent.publisher, sent.type, sent.payload })
  assert.same({}, host:query "SELECT id FROM legacy_outbox WHERE sent_at IS NULL")
end)

local LINKED = "connectors/source-databases: Sources in H2, HSQLDB and SQL Server"

cases[LINKED] = function(case, code)
  sets({ database = "sqlite:reports.db", ["databases.shop"] = "hsqldb://reader:***@localhost:9001/shop" },
    { REPORTS_URL = "sqlite:reports.db", SHOP_URL = code:match "SHOP_URL=(%S+)" })(case, code)
end

-- The source is in SQLite here. spec/store/source/linked_spec.lua has the drivers of this page.
cases[LINKED .. " (2)"] = function(case, code)
  local shop = case:folder { ["handlers/example.lua"] = manual.script(UNUSED), ["moontide.conf.lua"] = [[return {
    schema = { aggregates = { account = { events = "account_event" }, order = { events = "order_event" } } } }]] }
  local line = '{"aggregate_type":"%s","aggregate_id":"%s","type":"Deposited","payload":{"amount":5}}\n'
  manual.succeeds(shop:moontide("append", { stdin = line:format("account", "A-1") .. line:format("order", "O-1") }))
  local totals = [[return moontide.projection "totals" { source = "table:shop",
    on = { Deposited = function(state, event) state.total = (state.total or 0) + event.payload.amount end } }]]
  local host = case:open({ "return " .. code, totals }, { databases = { shop = "sqlite:" .. shop:file "moontide.db" } })
  assert.same({ ["A-1"] = { total = 5 }, ["O-1"] = { total = 5 } }, host:read "totals")
end

return cases
