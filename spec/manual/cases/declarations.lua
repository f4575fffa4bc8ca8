-- Scripts that declare projections, aggregates, decisions and event types, and parts of such scripts.
local assert = require "luassert"
local manual = require "spec.support.manual"
local moontide = require "moontide"

local cases = {}

-- Keeps the last event of each key and type, as handlers see it.
local SEEN = [[return moontide.projection "seen" { on = {
  ["*"] = function(state, event) state[event.type] = event.payload end } }]]

-- Keeps the payload of each stream's last event, or deletes it.
local function mirror(name, aggregate)
  return ([[return moontide.projection %q { aggregates = { %q }, on = {
    Set = function(state, event) for key, value in pairs(event.payload) do state[key] = value end end,
    Gone = function() return moontide.delete end } }]]):format(name, aggregate)
end

cases["lua-declarations: Lua API: declarations"] = function(case, code)
  local host = case:open(code)
  case:give("library.book", "B-1", "book.Lent", { reader = "Ada" })
  assert.same({ reader = "Ada" }, host:read("loans", "B-1"))
end

cases["README.md: Example"] = manual.everywhere(function(case, code)
  local host = case:open(code)
  case:give("library.book", "B-1", "book.Lent", { reader = "Ada" }, { occurred_at = "2025-02-03T10:00:00Z" })
  case:give("library.book", "B-2", "book.Lent", { reader = "Alan" })
  case:give("library.book", "B-2", "book.Returned")
  assert.same({ { reader = "Ada", since = "2025-02-03" } }, host:query "SELECT reader, since FROM loans")
end)

cases["README.md: Example (2)"] = function(case, code)
  local host = case:open(code)
  for _, id in ipairs { "B-1", "B-2" } do case:give("library.book", id, "book.Lent") end
  case:give("library.book", "B-2", "book.Returned")
  host:advance "2w"
  case:run()
  assert.same({ 1, "B-1" }, { #host:emitted "book.Overdue", host:emitted("book.Overdue")[1].payload.book })
end

cases["aggregates: Aggregates"] = function(case, code)
  local host = case:open(code)
  local function command(name, amount) return host:command("bank.account", "A-1", name, { amount = amount }) end
  assert.rejected(command("deposit", 5), "account is not open")
  assert.rejected(command("withdraw", 5), "account is not open")
  case:give("bank.account", "A-1", "account.Opened", { iban = "DE01" })
  assert.emitted(command("deposit", 5), "account.Deposited", { amount = 5 })
  assert.emitted(command("withdraw", 3), "account.Withdrawn", { amount = 3 })
  assert.rejected(command("withdraw", 3), "insufficient funds", { missing = 1 })
end

cases["archiving: Closing"] = function(case, code)
  local host = case:open(code)
  host:command("shop.till", "T-1", "sell", { cents = 5 })
  assert.same({ cents = 5 }, host:command("shop.till", "T-1", "finish").events[1].payload)
  assert.error_matches(function() host:command("shop.till", "T-1", "sell", { cents = 1 }) end, "is closed")
end

cases["aggregates: Declaring arguments"] = function(case, code)
  local host = case:open(code)
  local function add(args) return host:command("shop.cart", "C-1", "add", args) end
  assert.emitted(add { sku = "tea", quantity = 2 }, "cart.Added", { sku = "tea", quantity = 2 })
  assert.error_matches(function() add { sku = "tea" } end, "quantity")
  assert.error_matches(function() add { sku = "tea", quantity = "two" } end, "quantity")
  assert.error_matches(function() add { sku = "tea", quantity = 2, colour = "red" } end, "colour")
end

cases["aggregates: Jobs and tables"] = manual.everywhere(function(case, code)
  local host = case:open(code, { http = { allow = { "mail.example.com" } } })
  host:query "CREATE TABLE directory (id VARCHAR(50) PRIMARY KEY, email VARCHAR(50))"
  host:mock_http("https://mail.example.com", function() return {} end)
  assert.equal(1, #host:command("user", "U-1", "register", { email = "ada@example.com" }).events)
  assert.rejected(host:command("user", "U-1", "register", { email = "bob@example.com" }), "already registered")
  assert.same({ { id = "U-1", email = "ada@example.com" } }, host:query "SELECT id, email FROM directory")
  case:run()
  assert.equal(0, #host:requests())
  host:advance "10m"
  case:run()
  assert.same({ 1, { to = "ada@example.com" } }, { #host:requests(), host:requests()[1].json })
end)

cases["aggregates: Internal commands"] = function(case, code)
  local host = case:open(code)
  assert.emitted(host:command("shop.order", "O-1", "approve"), "order.Approved")
  assert.same({ "approve" }, host:call("declarations.list").declarations[1].internal)
end

cases["decisions: Decisions"] = manual.everywhere(function(case, code)
  local host = case:open(code)
  assert.emitted(host:decide("register", { user = "U-1", email = "ada@example.com" }), "user.Registered")
  assert.rejected(host:decide("register", { user = "U-2", email = "Ada@example.com" }), "the address is taken")
  case:give("user", "U-1", "user.Closed", { email = "ada@example.com" })
  assert.emitted(host:decide("register", { user = "U-2", email = "Ada@example.com" }), "user.Registered")
end)

cases["decisions: Two limits at once"] = function(case, code)
  local host = case:open(code)
  local function join(course, student)
    return host:decide("join", { course = "C" .. course, student = "S" .. student })
  end
  for student = 1, 30 do assert.emitted(join(1, student), "course.Joined") end
  assert.rejected(join(1, 31), "the course is full")
  assert.same({}, join(1, 30).events)
  for course = 2, 5 do assert.emitted(join(course, 1), "course.Joined") end
  assert.rejected(join(6, 1), "the student has 5 courses")
end

cases["decisions: Two limits at once (2)"] = function(case, code)
  local host = case:open([[
    local function block(state) state.refusal = "blocked" end
    local function redeem(state) state.refusal = "redeemed" end
    local function place_order(state)
      return state.refusal and moontide.reject(state.refusal) or moontide.event("order.Placed", {})
    end
    return { moontide.event_type "customer.Blocked" { tags = { "customer" } },
      moontide.event_type "coupon.Redeemed" { tags = { "coupon" } }, ]] .. code .. "}")
  case:give("customer", "C-2", "customer.Blocked", { customer = "C-2" })
  case:give("coupon", "X", "coupon.Redeemed", { coupon = "X" })
  assert.emitted(host:decide("order", { customer = "C-1" }), "order.Placed")
  assert.rejected(host:decide("order", { customer = "C-1", coupon = "X" }), "redeemed")
  assert.rejected(host:decide("order", { customer = "C-2" }), "blocked")
end

cases["decisions: Selecting by type"] = function(case, code)
  local host = case:open(code)
  for number = 1, 2 do assert.equal(number, host:decide("create_invoice", {}).events[1].payload.number) end
end

cases["decisions: Tags"] = function(case, code)
  local host = case:open("return " .. code)
  case:give("student", "S-1", "student.Moved", { student = "S-1", from = "A", to = "B", tutor = { id = 42 } })
  for tag, count in pairs { ["student=S-1"] = 1, ["course=A"] = 1, ["course=B"] = 1, ["tutor=42"] = 1,
    ["course=a"] = 0 } do
    assert.equal(count, #host:call("events.list", { tag = { tag } }).events, tag)
  end
end

cases["erasure: Erasing personal data"] = function(case, code)
  local host = case:open { code, SEEN }
  case:give("customer", "C-17", "customer.Moved", { customer = "C-17", name = "Ada", address = "Storgata 1" })
  host:forget("customer=C-17", { dry_run = true })
  case:run()
  assert.equal("Ada", host:read("seen", "C-17")["customer.Moved"].name)
  host:forget "customer=C-17"
  case:run()
  assert.same({ customer = "C-17", name = "(erased)", address = moontide.null },
    host:call("events.list", { type = "customer.Moved" }).events[1].payload)
  assert.equal("(erased)", host:read("seen", "C-17")["customer.Moved"].name)
end

cases["erasure: Older revisions"] = function(case, code)
  local host = case:open(([[return moontide.event_type "customer.Moved" { revision = 1, %s,
    upcast = { [0] = function(payload)
      payload.street, payload.city = payload.address:match "^(.*), (.*)$"
      payload.address = nil
    end } }]]):format(code))
  case:give("customer", "C-17", "customer.Moved", { customer = "C-17", address = "Storgata 1, Oslo" }, { revision = 0 })
  host:forget "customer=C-17"
  assert.same({ customer = "C-17", address = ", " },
    host:call("events.list", { type = "customer.Moved" }).events[1].payload)
end

cases["event-types: Event types"] = function(case, code)
  local host = case:open { code, SEEN }
  case:give("account", "A-1", "account.Opened", { iban = "DE01", owner = "Ada", legacy = 1 }, { revision = 0 })
  assert.same({ ["account.Opened"] = { iban = "DE01", holder = "Ada", currency = "EUR", tags = {} } },
    host:read("seen", "A-1"))
  assert.error_matches(function() case:give("account", "A-2", "account.Opened", { iban = "DE02" }) end, "missing")
end

cases["event-types: Splitting events"] = function(case, code)
  local host = case:open { code, SEEN }
  case:give("customer", "C-1", "customer.Changed", { name = "Ada", city = "Oslo" }, { revision = 0 })
  case:give("customer", "C-2", "customer.Changed", {}, { revision = 0 })
  assert.same({ ["C-1"] = { ["customer.Renamed"] = { name = "Ada" }, ["customer.Moved"] = { city = "Oslo" } } },
    host:read "seen")
end

cases["event-types: Renaming a type"] = function(case, code)
  local host = case:open { code, SEEN }
  case:give("order", "old", "Paid", { cents = 1 }, { revision = 0 })
  case:give("order", "new", "Paid", { cents = 2 })
  assert.same({ old = { Settled = { cents = 1 } }, new = { Settled = { cents = 2 } } }, host:read "seen")
end

cases["failures: Failures, retries and dead letters"] = function(case, code)
  local host = case:open(([[return moontide.projection "example" { %s
    on = { Set = function() end, Invalid = function() error(moontide.permanent "invalid") end } }]]):format(code))
  case.rig:append("invalid", "Invalid", {})
  case.rig:run()
  assert.dead_lettered(host, "example", { key = "invalid", failures = 1 })
  host:fail("example", "Set", 5)
  case.rig:append("unlucky", "Set", {})
  case.rig:run()
  for failures = 1, 4 do
    assert.retried(host, "example", { key = "unlucky", failures = failures })
    host:advance_to_retry()
    case.rig:run()
  end
  assert.in_state(host, "example", "HALTED")
end

cases["joins: Grouping by a member of the first event"] = function(case, code)
  local host = case:open(code)
  for _, id in ipairs { "I-1", "I-2" } do
    case:give("incident", id, "incident.Logged", { customer = "Ada" })
    case:give("incident", id, "incident.Resolved")
  end
  assert.same({ Ada = { resolved = 2 } }, host:read "customer-summary")
end

cases["joins: Totals over another projection"] = function(case, code)
  local host = case:open { code, mirror("tickets", "ticket") }
  case:give("ticket", "T-1", "Set", { agent = "Ada", minutes = 10 })
  case:give("ticket", "T-2", "Set", { agent = "Ada", minutes = 5 })
  assert.same({ Ada = { tickets = 2, minutes = 15 } }, host:read "workload")
  case:give("ticket", "T-1", "Set", { agent = "Alan" })
  case:give("ticket", "T-2", "Gone")
  assert.same({ Alan = { tickets = 1, minutes = 10 } }, host:read "workload")
end

cases["joins: Joining two projections"] = function(case, code)
  local host = case:open { code, mirror("tickets", "ticket"), mirror("customers", "customer") }
  case:give("ticket", "T-1", "Set", { customer = "C-1", title = "Late" })
  case:give("customer", "C-1", "Set", { name = "Ada" })
  assert.same({ ["C-1"] = { name = "Ada", tickets = { ["T-1"] = "Late" } } }, host:read "customer-tickets")
  case:give("ticket", "T-1", "Gone")
  case:give("customer", "C-1", "Gone")
  assert.same({}, host:read "customer-tickets")
end

cases["projections: Projections"] = manual.everywhere(function(case, code)
  local host = case:open(code)
  case:give("bank.account", "A-1", "account.Opened", { iban = "DE01" })
  case:give("bank.account", "A-1", "account.Deposited", { amount = 5 })
  assert.same({ { iban = "DE01", balance = 5 } }, host:query "SELECT iban, balance FROM account_summary")
  case:give("bank.account", "A-1", "account.Closed")
  assert.same({}, host:read "account-summary")
end)

cases["projections: Keys"] = function(case, code)
  local scripts, found = {}, {}
  for line in code:gmatch "[^\n]+" do
    scripts[#scripts + 1] = ('return moontide.projection "p%d" { on = { B = function(state) state.n = 1 end },\n%s\n}')
      :format(#scripts + 1, line)
  end
  local host = case:open(scripts)
  case:give("thing", "T-1", "A", { customer = "first" })
  case:give("thing", "T-1", "B", { customer = "Ada", from = "a", to = "b", tags = { "x", "y", "x" } })
  for i = 1, #scripts do found[i] = host:read("p" .. i) end
  local one = { n = 1 }
  assert.same({ { Ada = one }, { a = one, b = one }, { x = one, y = one }, { Ada = one }, { first = one } }, found)
end

cases["projections: Renaming"] = manual.everywhere(function(case, code)
  case:open((code:gsub('"balances"', '"account-summary"'):gsub("renamed_from[^\n]*", "")))
  case:give("bank.account", "A-1", "account.Opened")
  local host = case:deploy(code)
  assert.equal(0, host:run())
  assert.same({ { balance = 0 } }, host:query "SELECT balance FROM balances")
end)

-- A projection with the given fields, which copies them from the payload.
local function with_fields(code)
  return (mirror("accounts", "account"):gsub("on = {", function(on) return code .. ", " .. on end))
end

cases["projections: Fields without an index"] = manual.everywhere(function(case, code)
  local host = case:open(with_fields(code))
  case:give("account", "A-1", "Set", { owner = "Ada", balance = 5 })
  assert.same({ { owner = "Ada", balance = 5 } }, host:query "SELECT owner, balance FROM accounts")
  local indexes = case.db:value(({
    sqlite = "SELECT sql FROM sqlite_schema WHERE type = 'index' AND tbl_name = 'accounts'",
    postgres = "SELECT indexdef FROM pg_indexes WHERE schemaname = current_schema() AND tablename = 'accounts'",
    mysql = [[SELECT column_name FROM information_schema.statistics
      WHERE table_schema = database() AND table_name = 'accounts']],
  })[case.dialect])
  assert.matches("owner", indexes)
  assert.not_matches("balance", indexes)
end)

cases["values: Field types"] = manual.everywhere(function(case, code)
  local host = case:open(with_fields(code))
  local account = { iban = "DE01", limit = "100.50", opened = "2025-03-01" }
  case:give("account", "A-1", "Set", account)
  case:give("account", "A-2", "Set", { iban = "DE02", opened = "2025-03-01" })
  assert.same(account, host:read("accounts", "A-1"))
  assert.error_matches(function() case:give("account", "A-3", "Set", account) end, "unique")
end)

cases["scripts: Handling every type"] = function(case, code)
  local host = case:open(code)
  case:give("thing", "T-1", "any.Type")
  assert.same({ last = "any.Type" }, host:read("activity", "T-1"))
end

cases["several-sources: Several sources"] = function(case, code)
  local host = case:open(code)
  host:emit("room.Viewed", { room = "12" })
  case:give("booking", "B-1", "room.Booked", { room = "12" })
  assert.same({ ["12"] = { bookings = 1, views = 1 } }, host:read "room-activity")
end

cases["side-by-side: Side-by-side rebuilds"] = manual.everywhere(function(case, code)
  case:open [[return moontide.projection "orders" { fields = { total = t.integer() },
    on = { ["order.Placed"] = function(state, event) state.total = event.payload.total end } }]]
  case:give("order", "O-1", "order.Placed", { total = 10, country = "NO" })
  local host = case:deploy(code)
  assert.same({ { total = 10 } }, host:query "SELECT total FROM orders")
  case:run()
  assert.same({ { total = 10, country = "NO" } }, host:query "SELECT total, country FROM orders")
end)

local function daily_turnover(case, script, tables)
  local host = case:open(script, { files = { ["sql/daily_turnover.sql"] = tables } })
  for _, id in ipairs { "A-1", "A-2" } do
    case:give("bank.account", id, "account.Deposited", { amount = 5 }, { occurred_at = "2025-02-03T10:00:00Z" })
  end
  local expected = { { day = "2025-02-03", cents = 10 } }
  assert.same(expected, host:query "SELECT day, cents FROM daily_turnover")
  host:rebuild "daily-turnover"
  case:run()
  assert.same(expected, host:query "SELECT day, cents FROM daily_turnover")
end

cases["sql: SQL in handlers"] = manual.everywhere(function(case, code)
  daily_turnover(case, code, manual.code "sql: SQL in handlers (2)")
end)

cases["sql: SQL in handlers (2)"] = manual.everywhere(function(case, code)
  daily_turnover(case, manual.code "sql: SQL in handlers", code)
end)

local BLOG = [[return {
  moontide.projection "articles" { fields = { slug = t.text(), title = t.text(), author = t.text() },
    on = { Written = function(_, event) return event.payload end } },
  moontide.projection "follows" { fields = { reader = t.text(), author = t.text() },
    on = { Followed = function(_, event) return event.payload end } } }]]

cases["queries: Declared queries"] = manual.everywhere(function(case, code)
  local host = case:open { code, BLOG }
  case:give("article", "1", "Written", { slug = "tides", title = "On tides", author = "bob" })
  case:give("article", "2", "Written", { slug = "moons", title = "On moons", author = "eve" })
  case:give("reader", "ann", "Followed", { reader = "ann", author = "bob" })
  assert.same({ { { slug = "tides", title = "On tides" } }, false }, { host:run_query("feed", { reader = "ann" }) })
end)

cases["queries: Paging"] = manual.everywhere(function(case, code)
  local host = case:open { code, BLOG }
  for n = 10, 30 do
    host:append("article", tostring(n), { moontide.event("Written", { slug = "s" .. n, title = "", author = "" }) })
  end
  case:run()
  local rows, truncated = host:run_query "articles"
  assert.same({ 20, true }, { #rows, truncated })
  assert.same({ { { slug = "s30", title = "" } }, false }, { host:run_query("articles", { after = rows[20].slug }) })
end)

cases["saga-steps: Conditional steps"] = function(case, code)
  local host = case:open(([[return { moontide.publisher "payments" { to = "stdout:" },
    moontide.saga "order" { id = moontide.by "order_id", starts = { "order.Placed" },
      steps = { %s } } }]]):format(code))
  case:give("order", "O-1", "order.Placed", { order_id = "O-1", total = 0 })
  case:give("order", "O-2", "order.Placed", { order_id = "O-2", total = 5 })
  assert.published(host, "payments", "payment.Authorize", { count = 1 })
  assert.published(host, "payments", "payment.Authorize", { key = "O-2" })
end

cases["adopting: 3. Write a projection"] = manual.everywhere(function(case, code)
  local host = case:open { code, 'return moontide.source "store" { layout = "eventsourcing" }' }
  local opened = moontide.event("carts:Cart.Opened", { customer = "Ada" })
  local added = moontide.event("carts:Cart.ItemAdded", { cents = 450 })
  host:insert("store", "1", { opened, added, added, moontide.event("carts:Cart.Paid", {}) })
  host:insert("store", "2", { opened, added })
  case:run()
  assert.same({ { customer = "Ada", cents = 900 } }, host:query "SELECT customer, cents FROM carts WHERE paid")
end)

local TOTALS = [[return moontide.projection "totals" { source = "table:shop",
  on = { Deposited = function(state, event) state.total = (state.total or 0) + event.payload.amount end } }]]

cases["sources: Existing event tables (2)"] = function(case, code)
  local host = case:open(code)
  local deposit = moontide.event("Deposited", { amount = 5 })
  host:insert("shop", "account-1", { deposit, deposit })
  case:run()
  assert.same({ ["account-1"] = { total = 10 } }, host:read "totals")
end

local function read_order_events(case, source, name, body)
  if case.dialect == "mysql" then source = source:gsub("{", '{ settle = "5s",', 1) end
  local host = case:open { "return " .. source, TOTALS }
  case.rig:query [[CREATE TABLE order_events (seq INTEGER PRIMARY KEY AUTOINCREMENT, order_id TEXT, name TEXT,
    body TEXT)]]
  host:query("INSERT INTO order_events (order_id, name, body) VALUES ('O-1', ?, ?)", name, body)
  case:run()
  assert.same({ ["O-1"] = { total = 5 } }, host:read "totals")
end

cases["sources: Columns"] = manual.everywhere(function(case, code)
  read_order_events(case, code, "Deposited", '{"amount": 5}')
end)

cases["sources: Converting rows"] = manual.everywhere(function(case, code)
  read_order_events(case, manual.code("sources: Columns"):gsub("}%s*$", "") .. code .. "}",
    "com.example.Deposited", "<event><amount>5</amount></event>")
end)

-- The source is in SQLite here. spec/store/source/linked_spec.lua has the drivers of this page.
cases["source-databases: Sources in H2, HSQLDB and SQL Server (2)"] = function(case, code)
  local shop = case:folder { ["handlers/example.lua"] = manual.script(SEEN), ["moontide.conf.lua"] = [[return {
    schema = { aggregates = { account = { events = "account_event" }, order = { events = "order_event" } } } }]] }
  local line = '{"aggregate_type":"%s","aggregate_id":"%s","type":"Deposited","payload":{"amount":5}}\n'
  manual.succeeds(shop:moontide("append", { stdin = line:format("account", "A-1") .. line:format("order", "O-1") }))
  local host = case:open({ "return " .. code, TOTALS }, { databases = { shop = "sqlite:" .. shop:file "moontide.db" } })
  assert.same({ ["A-1"] = { total = 5 }, ["O-1"] = { total = 5 } }, host:read "totals")
end

return cases
