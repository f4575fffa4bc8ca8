-- The example specs of guide/testing.md and its rules, which `moontide test` runs in the tutorial's application.
local application = require "spec.support.application"
local assert = require "luassert"
local manual = require "spec.support.manual"

local cases = {}

local HEAD = 'local moontide = require "moontide"\nlocal testing = require "moontide.testing"\n'
local HOST = "local host = testing.host()\n"
local TRANSFER = "testing: A saga that calls a service"

-- The library at the end of the tutorial, with the guide's saga. `scripts` are further files of handlers/, by name.
local function library(case, spec, scripts, configuration)
  local app = case:folder {
    ["moontide.conf.lua"] = configuration or manual.code(TRANSFER .. " (2)"),
    ["handlers/book.lua"] = manual.tutorial("book")
      :gsub('reject "already on loan"', 'reject("already on loan", { reader = book.reader })'),
    ["handlers/loans.lua"] = manual.tutorial("loans")
      :gsub("t%.boolean%(%)", "%0, since = t.date()")
      :gsub("reader, false\n", "%0loan.since = moontide.date.of(event.occurred_at)\n"),
    ["handlers/loan_period.lua"] = manual.tutorial "loan_period",
    ["handlers/transfer.lua"] = manual.code(TRANSFER),
    ["spec/example_spec.lua"] = HEAD .. spec,
  }
  for name, code in pairs(scripts or {}) do app:write("handlers/" .. name .. ".lua", manual.script(code)) end
  return app
end

local function server_url(case)
  local app = application.new { database = case.database }
  table.insert(case.opened, app)
  return app.db.url
end

local function run_specs(case, app)
  local url = case.dialect == "sqlite" and "" or server_url(case)
  return app:moontide("test", "-o", "TAP", { env = { DATABASE_URL = url } })
end

-- Every test of the spec must pass.
local function passes(case, spec, scripts, configuration)
  local result = run_specs(case, library(case, spec, scripts, configuration))
  assert.matches("\n1%.%." .. select(2, spec:gsub("%f[%w]it%(", "")) .. "\n", manual.succeeds(result))
  assert.equal(case.dialect == "postgres", result.err:find "database: PostgreSQL" ~= nil)
end

local function test(body)
  return 'it("runs", function()\n' .. body .. "\nend)"
end

for _, name in ipairs { "testing: Aggregates", "testing: Sagas", "testing: Letting the kit find failures",
  "testing: Letting the kit find failures (2)", "rules/testing: Aggregates",
  "rules/testing: Projections without a database" } do
  cases[name] = passes
end

-- The guide says that its specs run on a server without a change.
cases["testing: Testing"] = manual.everywhere(passes)
cases[TRANSFER .. " (3)"] = manual.everywhere(passes)

cases[TRANSFER] = function(case, code)
  local broken = { transfer = code:gsub('post "/cancellations"', 'post "/other"') }
  local result = run_specs(case, library(case, manual.code(TRANSFER .. " (3)"), broken))
  assert.matches("^ok 1 .*\nnot ok 2 .*\nok 3 ", result.out)
end

cases[TRANSFER .. " (2)"] = function(case, code)
  local spec = manual.code(TRANSFER .. " (3)")
  passes(case, spec, {}, code)
  assert.matches("http.allow", run_specs(case, library(case, spec, {}, "return { strict = true }")).out)
end

cases["rules/testing: Mocking a service"] = function(case, code)
  passes(case, test(HOST .. 'host:run()\nhost:command("library.book", "B-1", "lend", { reader = "Ada" })\n' .. code
    .. 'assert.emitted(host, "mail.Sent", { payload = { id = "m-1" } })'), { mail = [[
    return moontide.listener "mail" { start = "now", on = { ["book.Lent"] = function(event, ctx)
      ctx:emit("mail.Sent", ctx:http { url = "https://mail.example.com/send", json = event.payload }.json)
    end } }]] }, 'return { http = { allow = { "mail.example.com" } } }')
end

cases["rules/testing: Injecting failures"] = function(case, code)
  passes(case, HOST .. code)
end

local function order_is_paid(case)
  passes(case, manual.code "rules/testing: Sagas", { order = manual.code "rules/testing: Sagas (2)" })
end

cases["rules/testing: Sagas"] = order_is_paid
cases["rules/testing: Sagas (2)"] = order_is_paid

cases["rules/testing: Earlier events"] = function(case, code)
  passes(case, test(code), {
    order = [[return moontide.saga "order" { id = moontide.by "order_id", starts = { "order.Placed" }, steps = {
      { name = "stock", aggregate = "stock", command = "reserve", id = function() return "tea" end,
        compensate = false } } }]],
    stock = [[return moontide.aggregate "stock" {
      apply = { Delivered = function(s, e) s.count = e.payload.count end, Reserved = function() end },
      commands = { reserve = function(s) return s.count and moontide.event "Reserved" or moontide.reject "no" end } }]],
  })
end

cases["rules/testing: Timeouts of calls"] = function(case, code)
  passes(case, test(code))
end

cases["rules/testing: Associations"] = function(case, code)
  passes(case, test([[local saga = testing.saga(require "handlers.order")
    saga:start(moontide.event("order.Placed", { total = 10 }))
  ]] .. code .. "assert.ended(saga)"), { order = [[return moontide.saga "order" {
    id = moontide.by "order_id", starts = { "order.Placed" },
    associations = { shipment = { value = moontide.by "shipment_no", events = { "shipment.Delivered" } } },
    on = { ["order.Placed"] = function() end,
      ["order.Shipped"] = function(saga, event) saga:associate("shipment", event.payload.shipment_no) end,
      ["shipment.Delivered"] = function(saga) saga:complete() end } }]] })
end

cases["rules/testing: A contract with a receiver"] = function(case, code)
  local function sending(name, payload)
    return run_specs(case, library(case, code, { mail = ([[return {
      moontide.publisher "mail" { to = "https://mail.example/hook" },
      moontide.listener "mail" { start = "now", on = {
        ["book.Lent"] = function(_, ctx) ctx:publish("mail", %q, %s) end } } }]]):format(name, payload) }))
  end
  manual.succeeds(sending("mail.Send", '{ added = 1, reader = "Ada" }'))
  assert.matches("mail.Send: reader", sending("mail.Send", '{ name = "Ada" }').out)
  assert.matches("mail.Send was not sent", sending("mail.Post", '{ reader = "Ada" }').out)
end

return cases
