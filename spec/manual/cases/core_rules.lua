-- The examples of the rules for scripts, aggregates, decisions, events, projections and SQL.
local assert = require "luassert"
local manual = require "spec.support.manual"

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

-- A projection with the given fields, which copies them from the payload.
local function with_fields(code)
  return (mirror("accounts", "account"):gsub("on = {", function(on) return code .. ", " .. on end))
end

-- A listener whose handler of the event "Go" has this body.
local function listener(body)
  return 'return moontide.listener "example" { start = "beginning", on = { Go = function(event, ctx)\n'
    .. body .. "\nend } }"
end

cases["rules/scripts: Handling every type"] = function(case, code)
  local host = case:open(code)
  case:give("thing", "T-1", "any.Type")
  assert.same({ last = "any.Type" }, host:read("activity", "T-1"))
end

cases["rules/scripts: Replacing modules and settings in specs"] = function(case, code)
  local app = case:folder {
    ["moontide.conf.lua"] = manual.code "scripts: Libraries and settings",
    ["spec/example_spec.lua"] = manual.script('local testing = require "moontide.testing"\n' .. code),
    ["handlers/lib/rates.lua"] = 'return { of = function() error "not replaced" end }',
    ["handlers/orders.lua"] = manual.script [[
      local rates = require "lib.rates"
      return moontide.projection "orders" { on = { ["catalog.Ordered"] = function(order, event)
        assert(moontide.config.daily_fine == "0.07")
        order.rate = rates.of(event.payload.currency)
      end } }]],
  }
  assert.matches("\n1%.%.1\n", manual.succeeds(app:moontide("test", "-o", "TAP", { env = { DATABASE_URL = "" } })))
end

cases["rules/aggregates: Jobs and tables"] = manual.everywhere(function(case, code)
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

cases["rules/decisions: Queries"] = function(case, code)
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

cases["rules/decisions: Selecting by type"] = function(case, code)
  local host = case:open(code)
  for number = 1, 2 do assert.equal(number, host:decide("create_invoice", {}).events[1].payload.number) end
end

cases["rules/decisions: Tags"] = function(case, code)
  local host = case:open("return " .. code)
  case:give("student", "S-1", "student.Moved", { student = "S-1", from = "A", to = "B", tutor = { id = 42 } })
  for tag, count in pairs { ["student=S-1"] = 1, ["course=A"] = 1, ["course=B"] = 1, ["tutor=42"] = 1,
    ["course=a"] = 0 } do
    assert.equal(count, #host:call("events.list", { tag = { tag } }).events, tag)
  end
end

cases["rules/events: Splitting events"] = function(case, code)
  local host = case:open { code, SEEN }
  case:give("customer", "C-1", "customer.Changed", { name = "Ada", city = "Oslo" }, { revision = 0 })
  case:give("customer", "C-2", "customer.Changed", {}, { revision = 0 })
  assert.same({ ["C-1"] = { ["customer.Renamed"] = { name = "Ada" }, ["customer.Moved"] = { city = "Oslo" } } },
    host:read "seen")
end

cases["rules/projections: Indexes"] = manual.everywhere(function(case, code)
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

cases["rules/projections: Renaming"] = manual.everywhere(function(case, code)
  case:open((code:gsub('"balances"', '"account-summary"'):gsub("renamed_from[^\n]*", "")))
  case:give("bank.account", "A-1", "account.Opened")
  local host = case:deploy(code)
  assert.equal(0, host:run())
  assert.same({ { balance = 0 } }, host:query "SELECT balance FROM balances")
end)

cases["rules/projections: One-to-many joins"] = function(case, code)
  local host = case:open { code, mirror("tickets", "ticket"), mirror("customers", "customer") }
  case:give("ticket", "T-1", "Set", { customer = "C-1", title = "Late" })
  case:give("customer", "C-1", "Set", { name = "Ada" })
  assert.same({ ["C-1"] = { name = "Ada", tickets = { ["T-1"] = "Late" } } }, host:read "customer-tickets")
  case:give("ticket", "T-1", "Gone")
  case:give("customer", "C-1", "Gone")
  assert.same({}, host:read "customer-tickets")
end

cases["rules/sql: Catching SQL errors"] = manual.everywhere(function(case, code)
  -- The second call meets the row of the first.
  local host = case:open(listener(("for _ = 1, 2 do\n%s\nctx:emit('Tried', { ok = ok }) end"):format(code)))
  case.db:execute "CREATE TABLE seen (id VARCHAR(36) PRIMARY KEY)"
  case:give("thing", "T-1", "Go")
  local tried = host:emitted "Tried"
  assert.same({ { ok = true }, { ok = false } }, { tried[1].payload, tried[2].payload })
  assert.equal(1, #host:query "SELECT id FROM seen")
  case:logged "seen before.*why=.*example1.lua:%d+: "
end)

cases["rules/events: Corrections"] = function(case, code)
  local host = case:open { code, SEEN }
  case:give("shop.order", "O-17", "order.Placed",
    { amount = "19,90", address = { zip = "1", city = "Berlin" }, note = "x" }, { id = code:match '%["(.-)"%]' })
  assert.same({ amount = 19.9, address = { zip = "10115", city = "Berlin" } },
    host:read("seen", "O-17")["order.Placed"])
end

cases["rules/projections: Read model topics"] = function(case, code)
  local host = case:open { manual.tutorial "loans", code }
  case:give("library.book", "B-1", "book.Lent", { reader = "Ada" })
  assert.same({}, host:emitted())
  case:give("library.book", "B-1", "book.Overdue")
  assert.emitted(host, "notice.Due", { payload = { book = "B-1", reader = "Ada" }, count = 1 })
end

return cases
