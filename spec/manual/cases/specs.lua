-- Example specs, which `moontide test` runs in an application of their own.
local assert = require "luassert"
local manual = require "spec.support.manual"

local cases = {}

local HEAD = 'local moontide = require "moontide"\nlocal testing = require "moontide.testing"\n'

local ORDERS = [[return moontide.projection "orders" { initial = function() return { cents = 0 } end, on = {
  ["order.Placed"] = function(order, event) order.customer = event.payload.customer end,
  ["order.ItemAdded"] = function(order, event) order.cents = order.cents + event.payload.cents end } }]]

-- Every test of the spec must pass. `scripts` are the files of handlers/, by name.
local function passes(case, spec, scripts, configuration)
  local app = case:folder { ["spec/example_spec.lua"] = HEAD .. spec, ["moontide.conf.lua"] = configuration }
  for name, code in pairs(scripts) do app:write("handlers/" .. name .. ".lua", manual.script(code)) end
  local out = manual.succeeds(app:moontide("test", "-o", "TAP", { env = { DATABASE_URL = "" } }))
  assert.matches("\n1%.%." .. select(2, spec:gsub("%f[%w]it%(", "")) .. "\n", out)
end

local function test(body)
  return 'it("runs", function()\n' .. body .. "\nend)"
end

local HOST = "local host = testing.host()\n"
local OPEN_ACCOUNT = HOST .. [[host:run()
  host:append("bank.account", "A-1", { moontide.event("account.Opened", { iban = "DE01", email = "a@example.com" }) })
]]

cases["README.md: Example (3)"] = function(case, code)
  passes(case, code, { loan_period = manual.code "README.md: Example (2)" })
end

cases["lua-testing: Lua API: testing kit"] = function(case, code)
  passes(case, code, { loans = manual.code "lua-declarations: Lua API: declarations" })
end

cases["testing: Testing"] = function(case, code)
  passes(case, code, { orders = ORDERS })
end

cases["testing-consumers: Testing failures"] = function(case, code)
  passes(case, HOST .. code, { orders = ORDERS })
end

cases["testing-consumers: Projections without a database"] = function(case, code)
  passes(case, code, { orders = ORDERS })
end

cases["testing-consumers: Proving a projection"] = function(case, code)
  passes(case, [[local events = testing.stream("shop.order", "O-1", {
    moontide.event("order.Placed", { customer = "Ada" }), moontide.event("order.ItemAdded", { cents = 450 }) })
  ]] .. code, { orders = ORDERS })
end

cases["testing: Aggregates"] = function(case, code)
  passes(case, code, { account = manual.code "aggregates: Aggregates" })
end

cases["testing-sagas: Testing sagas"] = function(case, code)
  passes(case, code, { order = manual.code "sagas: Sagas",
    payments = 'return moontide.publisher "payments" { to = "https://payments.example/commands" }' })
end

cases["sagas: Changing the state"] = function(case, code)
  passes(case, test [[local saga = testing.saga(require "handlers.order")
    saga:restore({ total = 10 }, { revision = 0 }):give(moontide.event "payment.Authorized")
    assert.emitted(saga, "order.Paid", { payload = { cents = 1000 } })]], { order = code })
end

cases["testing-sagas: Earlier events"] = function(case, code)
  passes(case, test(code), {
    order = [[return moontide.saga "order" { id = moontide.by "order_id", starts = { "order.Placed" }, steps = {
      { name = "stock", aggregate = "stock", command = "reserve", id = function() return "tea" end,
        compensate = false } } }]],
    stock = [[return moontide.aggregate "stock" {
      apply = { Delivered = function(s, e) s.count = e.payload.count end, Reserved = function() end },
      commands = { reserve = function(s) return s.count and moontide.event "Reserved" or moontide.reject "no" end } }]],
  })
end

cases["testing-sagas: Calls"] = function(case, code)
  passes(case, test(code), { order = [[return moontide.saga "order" { id = moontide.by "order_id",
    starts = { "order.Placed" }, steps = { { name = "payment", timeout = "10m",
      call = function(message, ctx) ctx:http { url = "https://pay.example/charges", json = message } end,
      compensate = { call = function(_, ctx) ctx:http { url = "https://pay.example/refunds", json = ctx.call_id } end },
    } } }]] }, 'return { http = { allow = { "pay.example" } } }')
end

cases["testing-sagas: Associations"] = function(case, code)
  passes(case, test([[local saga = testing.saga(require "handlers.order")
    saga:start(moontide.event("order.Placed", { total = 10 }))
  ]] .. code .. "assert.ended(saga)"), { order = manual.code "saga-associations: Saga associations" })
end

cases["testing-sagas: Testing every failure of an orchestrated saga"] = function(case, code)
  passes(case, code, { order = manual.code "saga-steps: Saga steps" })
end

cases["testing: Mocking a service"] = function(case, code)
  passes(case, test(OPEN_ACCOUNT .. code .. 'assert.emitted(host, "mail.Sent", { payload = { id = "m-1" } })'),
    { mail = manual.code "http-calls: Calling HTTP services (2)" }, manual.code "http-calls: Calling HTTP services")
end

cases["inbox: Testing"] = function(case, code)
  passes(case, test(HOST .. code), { inboxes = manual.code "inbox: Inbox" })
end

cases["relay: Testing"] = function(case, code)
  passes(case, test(OPEN_ACCOUNT .. code), { mail = manual.code "outbox: Outbox" }, manual.code "relay: Relay")
end

cases["schedules: Testing"] = function(case, code)
  passes(case, test(code), { nightly = manual.code "schedules: Schedules" })
end

cases["sources: Testing"] = function(case, code)
  passes(case, test(code), { shop = manual.code "sources: Existing event tables (2)" },
    manual.code "sources: Existing event tables")
end

cases["libraries-and-settings: Replacing them in specs"] = function(case, code)
  passes(case, code, { ["lib/rates"] = 'return { of = function() error "not replaced" end }', orders = [[
    local rates = require "lib.rates"
    return moontide.projection "orders" { on = { ["order.Placed"] = function(order, event)
      assert(moontide.config.vat == "0.07")
      order.rate = rates.of(event.payload.currency)
    end } }]] }, manual.code "libraries-and-settings: Libraries and application settings")
end

return cases
