-- The examples of the guides to scripts, aggregates, decisions, event types, projections, SQL and joins.
local assert = require "luassert"
local cluster = require "spec.support.cluster"
local folder = require "spec.support.folder"
local manual = require "spec.support.manual"
local moontide = require "moontide"
local process = require "spec.support.process"
local sets = require "spec.support.manual_settings"

local cases = {}

local STRICT = { strict = true }
local SETTINGS = "scripts: Libraries and settings"

-- Keeps the last event of each key and type, as handlers see it.
local SEEN = [[return moontide.projection "seen" { on = {
  ["*"] = function(state, event) state[event.type] = event.payload end } }]]

local function lend(case, book, reader, options)
  case:give("library.book", book, "book.Lent", { reader = reader }, options)
end

-- Runs the code in a handler, and returns the value of a table constructor that follows it.
local function evaluate(case, code, result, settings)
  local host = case:open(([[return moontide.listener "example" { start = "beginning", on = { Go = function(_, ctx)
    %s
    ctx:emit("Result", %s) end } }]]):format(code, result), settings)
  case:give("thing", "T-1", "Go")
  return host:emitted("Result")[1].payload
end

local function stand_in_answers(case)
  local port = cluster.free_port()
  local page = process.read_file(folder.source "docs/guide/scripts.md")
  local script = page:match "\n```sh\n(python3 .-)```":gsub("8025", port)
  local app = case:folder {}
  local service = process.start { "sh", "-c", "exec " .. script, scratch = app:file "service-" }
  app:on_close(function() service:stop() end)
  local answer = process.wait_until(function()
    local result = process.run { "curl", "-s", "--noproxy", "*", "-w", " %{http_code}", "-d", '{"to":"Ada"}',
      ("http://127.0.0.1:%d/mail"):format(port), scratch = app:file "client-" }
    return result.code == 0 and result.out
  end, 20, function() return "the stand-in service: " .. service:err() end)
  assert.equal('{"id":"X-1"} 200', answer)
  assert.equal('/mail {"to":"Ada"}\n', service:out())
end

cases["scripts: Following the guides"] = function(case, code)
  assert.equal(manual.PRELUDE, code)
  assert.same({ declared = true }, evaluate(case, code, "{ declared = t.text() ~= nil and moontide.saga ~= nil }"))
  stand_in_answers(case)
end

cases[SETTINGS] = sets({ strict = true, modules = { "pl" }, app = "***" }, { MAIL_TOKEN = ("m"):rep(40) })

cases[SETTINGS .. " (2)"] = function(case, code)
  assert.same({ fine = "0.20", text = "a" }, evaluate(case, code, "{ fine = daily_fine, text = stringx.strip ' a ' }",
    { files = { ["moontide.conf.lua"] = manual.code(SETTINGS) } }))
end

cases["aggregates: Snapshots"] = function(case, code)
  local host = case:open((manual.code("aggregates: Aggregates"):gsub("  apply = {", code .. "%0")))
  local function command(name, cents) return host:command("library.reader", "R-1", name, { cents = cents }) end
  local function snapshots() return #host:query "SELECT 1 AS one FROM AGGREGATE_SNAPSHOTS" end
  for _ = 1, 200 do command("charge", 1) end
  assert.equal(0, snapshots())
  assert.emitted(command("pay", 150), "reader.Paid", { cents = 150 })
  assert.equal(1, snapshots())
  assert.rejected(command("pay", 51), "wrong amount", { owes = 50 })
  assert.rejected(command("pay", -1), "wrong amount")
  assert.error_matches(function() command "pay" end, "cents")
  assert.error_matches(function() command("pay", "two") end, "cents")
  assert.error_matches(function() host:command("library.reader", "R-1", "pay", { cents = 1, tip = 1 }) end, "tip")
  assert.same({ "charge" }, host:call("declarations.list").declarations[1].internal)
end

-- The opening prints only one of its two limits.
cases["decisions: Decisions"] = manual.everywhere(function(case, code)
  local host = case:open(code)
  local function reserve(book, reader) return host:decide("reserve", { book = book, reader = reader }) end
  for _, book in ipairs { "B-1", "B-2" } do assert.emitted(reserve(book, "Ada"), "reservation.Made") end
  assert.rejected(reserve("B-3", "Ada"), "the reader has two reservations")
  assert.rejected(reserve("B-1", "Alan"), "the book is reserved")
  assert.emitted(reserve("B-3", "Alan"), "reservation.Made")
end)

cases["decisions: Unique values"] = manual.everywhere(function(case, code)
  local host = case:open(code)
  assert.emitted(host:decide("issue_card", { card = "C-1", email = "ada@example.com" }), "card.Issued")
  assert.rejected(host:decide("issue_card", { card = "C-2", email = "Ada@example.com" }), "the address is taken")
  case:give("card", "C-1", "card.Cancelled", { email = "ada@example.com" })
  assert.emitted(host:decide("issue_card", { card = "C-2", email = "Ada@example.com" }), "card.Issued")
end)

cases["event-types: Field types"] = function(case, code)
  local host = case:open({ 'return moontide.event_type "Added" { ' .. code .. "}", SEEN }, STRICT)
  local book = { title = ("a"):rep(200), copies = 2, format = "print", authors = { { name = "Ada" } } }
  case:give("catalog", "B-1", "Added", book)
  assert.same({ Added = book }, host:read("seen", "B-1"))
  for field, value in pairs { title = ("a"):rep(201), copies = "2", format = "film", published = "May", colour = "red",
    authors = { {} } } do
    local wrong = moontide.json.decode(moontide.json.encode(book))
    wrong[field] = value
    assert.error_matches(function() case:give("catalog", "B-2", "Added", wrong) end, field)
  end
end

cases["event-types: Changing a payload"] = function(case, code)
  local host = case:open { code, SEEN }
  case:give("catalog", "B-1", "catalog.Added", { name = "Emma" }, { revision = 0 })
  case:give("catalog", "B-2", "catalog.Added", { title = "Ulysses", price = "12.50", author = "Joyce" },
    { revision = 1 })
  assert.same({ title = "Emma", price = "0.00", authors = {} }, host:read("seen", "B-1")["catalog.Added"])
  assert.same({ title = "Ulysses", price = "12.50", authors = { "Joyce" } }, host:read("seen", "B-2")["catalog.Added"])
  assert.error_matches(function() case:give("catalog", "B-3", "catalog.Added", { title = "Emma" }) end, "missing")
end

cases["event-types: Renaming or splitting a type"] = function(case, code)
  local host = case:open { code, SEEN }
  case:give("catalog", "old", "catalog.Dropped", { n = 1 }, { revision = 0 })
  case:give("catalog", "new", "catalog.Dropped", { n = 2 })
  assert.same({ old = { ["catalog.Removed"] = { n = 1 } }, new = { ["catalog.Removed"] = { n = 2 } } },
    host:read "seen")
end

cases["event-types: Correcting one event"] = function(case, code)
  local host = case:open { code, SEEN }
  local corrected, ignored = code:match '%["(.-)"%].-%["(.-)"%]'
  case:give("catalog", "B-1", "catalog.Repriced", { price = "19,90", by = "Ada" }, { id = corrected })
  case:give("catalog", "B-1", "catalog.Repriced", { price = "1.00" }, { id = ignored })
  assert.same({ price = "19.90", by = "Ada" }, host:read("seen", "B-1")["catalog.Repriced"])
end

cases["event-types: Time and money"] = function(case, code)
  local names, stated = {}, {}
  for name, value in code:gmatch 'local ([%w_]+) =[^\n]*%-%- "?([^"\n]+)' do
    names[#names + 1], stated[#stated + 1] = ("tostring(%s)"):format(name), value
  end
  assert.equal(select(2, code:gsub("%-%- ", "")), #stated)
  assert.same(stated, evaluate(case, code, "{ values = { " .. table.concat(names, ", ") .. " } }").values)
end

cases["projections: Fields and the table"] = manual.everywhere(function(case, code)
  local host = case:open(manual.code "projections: Projections")
  for _, book in ipairs { "B-1", "B-2", "B-2", "B-3", "B-3", "B-3" } do lend(case, book, "Ada") end
  assert.same({ { read_model_id = "B-3", loans = 3 }, { read_model_id = "B-2", loans = 2 } }, host:query(code))
end)

cases["projections: Keys"] = function(case, code)
  local host = case:open(code)
  for book, reader in pairs { ["B-1"] = "Ada", ["B-2"] = "Ada", ["B-3"] = "Alan" } do lend(case, book, reader) end
  assert.same({ Ada = { loans = 2 }, Alan = { loans = 1 } }, host:read "loans-per-reader")
end

cases["projections: Keys (2)"] = function(case, code)
  local scripts, found = {}, {}
  for line in code:gmatch "[^\n]+" do
    scripts[#scripts + 1] = ('return moontide.projection "p%d" { on = { A = function(state) state.n = 1 end },\n%s\n}')
      :format(#scripts + 1, line)
  end
  local host = case:open(scripts)
  case:give("thing", "T-1", "A", { from = "a", to = "b", authors = { "x", "y", "x" } },
    { occurred_at = "2025-02-03T10:00:00Z" })
  for i = 1, #scripts do found[i] = host:read("p" .. i) end
  local one = { n = 1 }
  assert.same({ { ["2025-02-03"] = one }, { a = one, b = one }, { x = one, y = one } }, found)
end

-- The opening is printed for SQLite, but works on every database.
cases["sql: SQL and queries"] = manual.everywhere(function(case, code)
  local host = case:open(manual.code "sql: SQL and queries (2)", { files = { ["sql/history.sql"] = code } })
  lend(case, "B-1", "Ada")
  case:give("library.book", "B-1", "book.Returned")
  lend(case, "B-1", "Ada")
  lend(case, "B-2", "Alan")
  local expected = { { { book = "B-1", returned = true }, { book = "B-1", returned = false } }, false }
  assert.same(expected, { host:run_query("history", { reader = "Ada" }) })
  host:rebuild "loan-history"
  case:run()
  assert.same(expected, { host:run_query("history", { reader = "Ada" }) })
end)

cases["sql: SQL projections"] = manual.everywhere(function(case, code)
  local host = case:open(code)
  case.db:execute "CREATE TABLE loans_per_day (day VARCHAR(10) NOT NULL PRIMARY KEY, loans BIGINT NOT NULL)"
  for _, book in ipairs { "B-1", "B-2" } do lend(case, book, "Ada", { occurred_at = "2025-02-03T10:00:00Z" }) end
  local expected = { { day = "2025-02-03", loans = 2 } }
  assert.same(expected, host:query "SELECT day, loans FROM loans_per_day")
  host:rebuild "loans-per-day"
  case:run()
  assert.same(expected, host:query "SELECT day, loans FROM loans_per_day")
end)

cases["sql: Paging"] = manual.everywhere(function(case, code)
  local host = case:open { manual.tutorial "loans", code }
  for n = 10, 30 do host:append("library.book", "B-" .. n, { moontide.event("book.Lent", { reader = "Ada" }) }) end
  case:run()
  local rows, truncated = host:run_query "on-loan"
  assert.same({ 20, true }, { #rows, truncated })
  assert.same({ { { book = "B-30", reader = "Ada" } }, false },
    { host:run_query("on-loan", { after = rows[20].book }) })
end)

-- The section "Retractions" states these results of the opening.
cases["joins: Joins"] = function(case, code)
  local host = case:open { manual.tutorial "loans", code }
  for _, book in ipairs { "B-1", "B-2" } do lend(case, book, "Ada") end
  case:give("library.book", "B-1", "book.Overdue")
  assert.same({ Ada = { books = 2 } }, host:read "shelves")
  lend(case, "B-1", "Alan")
  case:give("library.book", "B-2", "book.Returned")
  assert.same({ Alan = { books = 1 } }, host:read "shelves")
end

cases["joins: Joining two projections"] = function(case, code)
  local host = case:open { code, manual.tutorial "loans", manual.code "event-types: Events and types" }
  lend(case, "B-1", "Ada")
  lend(case, "B-2", "Alan")
  case:give("catalog", "B-1", "catalog.Added", { title = "Emma", price = "1.00" })
  assert.same({ ["B-1"] = { title = "Emma", reader = "Ada" }, ["B-2"] = { reader = "Alan" } }, host:read "availability")
  for _, book in ipairs { "B-1", "B-2" } do case:give("library.book", book, "book.Returned") end
  assert.same({ ["B-1"] = { title = "Emma" } }, host:read "availability")
end

cases["joins: Several sources"] = function(case, code)
  local host = case:open(code)
  host:emit("page.Viewed", {}, { key = "B-1" })
  lend(case, "B-1", "Ada")
  assert.same({ ["B-1"] = { loans = 1, views = 1 } }, host:read "interest")
end

cases["joins: Grouping by the first event"] = function(case, code)
  local host = case:open(code)
  for _, id in ipairs { "S-1", "S-2" } do
    case:give("library.shelf", id, "shelf.Installed", { room = "East" })
    case:give("library.shelf", id, "shelf.Checked")
  end
  assert.same({ East = { checks = 2 } }, host:read "checks-per-room")
end

return cases
