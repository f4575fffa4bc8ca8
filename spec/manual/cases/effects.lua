-- Scripts that declare listeners, jobs, sagas, publishers and inboxes. The testing kit replaces every destination.
local assert = require "luassert"
local kit = require "spec.support.kit"
local manual = require "spec.support.manual"

local cases = {}

local KAFKA = { kafka = { url = "kafka://127.0.0.1:1" } }
local MAIL = { allow = { "mail.example.com" } }

-- Publishes one message to each publisher, and returns the sent messages.
local function publish(case, code, publishers, settings)
  local calls = {}
  for i, name in ipairs(publishers) do calls[i] = ("ctx:publish(%q, 'thing.Done', { n = %d })"):format(name, i) end
  local host = case:open({ code, ([[return moontide.listener "sender" { start = "beginning",
    on = { Go = function(event, ctx) %s end } }]]):format(table.concat(calls, " ")) }, settings)
  case:give("thing", "T-1", "Go")
  case.rig:relay()
  for i, name in ipairs(publishers) do assert.same({ n = i }, host:sent(name)[1].payload) end
  return host:sent()
end

cases["listeners: Listeners"] = function(case, code)
  local host = case:open(code)
  case:give("bank.account", "A-1", "account.Deposited", { amount = 999999 })
  case:give("bank.account", "A-1", "account.Deposited", { amount = 1000000 })
  assert.equal(1, #host:emitted())
  assert.emitted(host, "audit.Wanted", { key = "A-1", payload = { account = "A-1", amount = 1000000 } })
end

cases["read-model-topics: Read model topics"] = function(case, code)
  local host = case:open { code, manual.code "projections: Projections" }
  case:give("bank.account", "A-1", "account.Deposited", { amount = 5 })
  assert.same({}, host:emitted())
  case:give("bank.account", "A-1", "account.Deposited", { amount = -6 })
  assert.emitted(host, "account.Overdrawn", { payload = { account = "A-1" }, count = 1 })
end

cases["http-calls: Calling HTTP services (2)"] = function(case, code)
  local host = case:open(code, { http = MAIL, secrets = { mail = "token" } })
  host:mock_http("https://mail.example.com/send", { json = { id = "m-1" } })
  case:give("bank.account", "A-1", "account.Opened", { email = "ada@example.com" })
  local request = host:requests()[1]
  assert.same({ "POST", { to = "ada@example.com" } }, { request.method, request.json })
  assert.emitted(host, "mail.Sent", { key = "A-1", payload = { id = "m-1" } })
end

local OAUTH = "http-calls: OAuth tokens"

cases[OAUTH] = manual.everywhere(function(case, code)
  local host = case:open(manual.code(OAUTH .. " (2)"),
    { http = { allow = { "crm.example.com" } }, secrets = { crm = "Basic abcd" }, files = { ["tokens.sql"] = code } })
  host:mock_http("https://crm.example.com/token", { json = { access_token = "t-1", expires_in = 3600 } })
  host:mock_http("https://crm.example.com/contacts", {})
  local paths = {}
  for i, pause in ipairs { "1m", "58m", "2m" } do
    host:advance(pause)
    case:give("bank.account", "A-" .. i, "account.Opened", {})
  end
  for i, request in ipairs(host:requests()) do paths[i] = request.url:match "%a+$" end
  assert.same({ "token", "contacts", "contacts", "token", "contacts" }, paths)
  assert.equal("Bearer t-1", host:requests()[3].headers.authorization)
end)

cases[OAUTH .. " (2)"] = function(case) cases[OAUTH].sqlite(case, manual.code(OAUTH)) end

cases["jobs: Jobs"] = function(case, code)
  local host = case:open(code, { http = MAIL })
  host:mock_http("https://mail.example.com/send", {})
  host:emit("user.Registered", { email = "ada@example.com" })
  assert.equal("welcome-mail", host:jobs()[1].listener)
  case:run()
  assert.same({ to = "ada@example.com" }, host:requests()[1].json)
  case:give("bank.account", "A-1", "account.Opened", { email = "grace@example.com" })
  assert.same({ to = "grace@example.com" }, host:requests()[2].json)
  assert.same({}, host:jobs())
end

cases["schedules: Schedules"] = function(case, code)
  local host = case:open(code)
  host:advance_to "2025-03-02T01:59:59Z"
  case:run()
  assert.not_matches("reporting", case.rig:log())
  host:advance "1s"
  case:run()
  case:logged "reporting.*day=2025%-03%-02"
end

cases["typed-events: Typed events"] = manual.everywhere(function(case, code)
  local host = case:open(code)
  local function move(city)
    host:emit("delivery.StopMoved", { stop = "S-1", to = { street = "Storgata 1", city = city }, parcels = { "P-1" } })
  end
  assert.error_matches(function() move "Bergen" end, "outside the service area")
  move "Oslo"
  assert.equal(1, #host:jobs())
  case:run()
  case:logged "moved.*stop=S%-1"
end)

cases["typed-evolution: 1. Leave a job outstanding"] = function(case, code)
  case:open(code):emit("StopMoved", { to = { city = "Oslo" } })
  case:run()
  case:logged "moved.*city=Oslo"
end

cases["brokers: Brokers (2)"] = function(case, code)
  publish(case, code, { "payments", "carrier" },
    { brokers = { kafka = KAFKA.kafka, partner = { url = "amqp://127.0.0.1:1" } } })
end

cases["webhooks: Webhooks (2)"] = function(case, code)
  publish(case, code, { "mail" }, { secrets = { mail = "whsec_" .. ("A"):rep(32) } })
end

cases["outbox: Outbox"] = manual.everywhere(function(case, code)
  local host = case:open(code)
  case:give("bank.account", "A-1", "account.Opened", { iban = "DE01" })
  assert.published(host, "mail", "mail.Send", { payload = { iban = "DE01" }, count = 1 })
end)

cases["outbox: Source and headers"] = function(case, code)
  local sent = publish(case, "return " .. code, { "orders" }, { brokers = KAFKA })[1]
  assert.same({ "/shop/east", sent.id, "thing.Done" },
    { sent.source, sent.headers["event-id"], sent.headers["event-type"] })
end

-- Only the program itself calls the function.
cases["outbox: Functions"] = function(case, code)
  publish(case, code, { "log" })
  local app = case.rig.app
  case:give("thing", "T-2", "Go")
  case:stop()
  app:configure("outbox = { relay = true }, partitions = " .. kit.partitions)
  local result = app:expect(0, "run", "--until-idle")
  assert.matches('thing%.Done.*{\\?"n\\?":1}', result.out .. result.err)
end

cases["other-outboxes: Outboxes of other programs"] = manual.everywhere(function(case, code)
  -- The schema "app" becomes the one of this case, which no other spec uses.
  case:open 'return moontide.event_type "Unused" {}'
  local schema = case.db.schema or case.db.database or "main"
  case.db:execute [[CREATE TABLE legacy_outbox (id BIGINT PRIMARY KEY, event_id VARCHAR(36), type VARCHAR(50),
      payload VARCHAR(100), aggregate_id VARCHAR(20), sent_at TIMESTAMP NULL);
    INSERT INTO legacy_outbox VALUES (1, 'e-1', 'order.Placed', '{"total": 10}', 'O-1', NULL);]]
  local host = case:deploy((code:gsub("app%.outbox", schema .. ".legacy_outbox")))
  local sent = case.rig:relay()[1]
  assert.same({ "orders", "order.Placed", { total = 10 } }, { sent.publisher, sent.type, sent.payload })
  assert.same({}, host:query "SELECT id FROM legacy_outbox WHERE sent_at IS NULL")
end)

cases["routes: Routes"] = function(case, code)
  local host = case:open(code)
  case:give("shop.order", "O-1", "order.Placed")
  case:give("shop.order", "O-1", "order.Paid")
  case:give("shop.cart", "C-1", "order.Placed")
  case.rig:relay()
  local sent = host:sent "partners"
  assert.same({ 1, "com.example.order.placed", { order = "O-1" } }, { #sent, sent[1].type, sent[1].payload })
  assert.same({}, host:published())
end

cases["inbox: Inbox"] = function(case, code)
  local host = case:open(code)
  host:deliver("shop-hooks", { id = "m-1", type = "ping", payload = {} })
  host:deliver("shop-hooks", { id = "m-2", type = "order.Paid", payload = { data = { order_id = "O-1" } } })
  assert.equal(1, #host:emitted())
  assert.emitted(host, "order.Paid", { key = "O-1", payload = { order_id = "O-1" } })
  host:deliver("payment-replies", { id = "m-3", type = "payment.Authorized", key = "O-1", payload = {} })
  assert.equal("shop.payment", host:call("events.list").events[1].aggregate_type)
end

local function request_and_reply(case, asking, answering)
  local service = case:open(answering, { brokers = KAFKA })
  local shop = case:open(asking, { brokers = KAFKA })
  case:give("cart", "answered", "cart.Submitted", { count = 2 })
  assert.equal("stored", service:deliver("requests", shop:relay()[1]))
  assert.equal("stored", shop:deliver("quotes", service:relay()[1]))
  case:give("cart", "ignored", "cart.Submitted", { count = 1 })
  shop:advance "30s"
  case:run()
  local open = shop:query "SELECT saga_id FROM SAGA_INSTANCES WHERE completed_at IS NULL"
  assert.same({ { saga_id = "answered" } }, open)
  assert.matches('"price": ?900', case.db:value "SELECT state_json FROM SAGA_INSTANCES WHERE saga_id = 'answered'")
end

cases["request-reply: Request and reply"] = function(case, code)
  request_and_reply(case, code, manual.code "request-reply: Request and reply (2)")
end

cases["request-reply: Request and reply (2)"] = function(case, code)
  request_and_reply(case, manual.code "request-reply: Request and reply", code)
end

local function running(host, name)
  return #host:query(("SELECT saga_id FROM %s WHERE completed_at IS NULL"):format(name or "SAGA_INSTANCES"))
end

cases["sagas: Sagas"] = function(case, code)
  local host = case:open { code, 'return moontide.publisher "payments" { to = "https://payments.example/commands" }' }
  case:give("order", "O-1", "order.Placed", { order_id = "O-1", total = 10 })
  case:give("order", "O-2", "order.Placed", { order_id = "O-2", total = 20 })
  assert.published(host, "payments", "payment.Authorize", { payload = { order_id = "O-1", amount = 10 } })
  case:give("payment", "P-1", "payment.Authorized", { order_id = "O-1" })
  assert.equal(1, running(host))
  host:advance "30m"
  case:run()
  assert.same({ 0, 1 }, { running(host), #host:emitted() })
  assert.emitted(host, "order.Abandoned", { key = "O-2" })
end

cases["sagas: A separate table"] = manual.everywhere(function(case, code)
  local host = case:open(manual.code "saga-steps: Saga steps",
    { files = { ["moontide.conf.lua"] = "return {" .. code .. "}" } })
  case:give("order", "O-1", "order.Placed", { order_id = "O-1", total = 10 })
  assert.same({ 1, 0 }, { running(host, "order_sagas"), running(host) })
end)

cases["saga-associations: Saga associations"] = function(case, code)
  local host = case:open(code)
  case:give("order", "O-1", "order.Placed", { order_id = "O-1", total = 10 })
  case:give("order", "O-1", "order.Shipped", { order_id = "O-1", shipment_no = "S-1" })
  assert.equal(1, running(host))
  case:give("shipment", "S-1", "shipment.Delivered", { shipment_no = "S-1" })
  assert.equal(0, running(host))
end

cases["saga-steps: Saga steps"] = function(case, code)
  local host = case:open(code)
  local function commands(id, ...)
    local before, types = #host:published(), {}
    for _, event_type in ipairs { "order.Placed", ... } do
      case:give("order", id, event_type, { order_id = id, total = 10 })
    end
    for i, message in ipairs { unpack(host:published(), before + 1) } do types[i] = message.type end
    return types
  end
  assert.same({ "payment.Authorize", "shipment.Request", "mail.Confirm" },
    commands("O-1", "payment.Authorized", "shipment.Accepted"))
  assert.same({ "payment.Authorize", "shipment.Request", "payment.Void" },
    commands("O-2", "payment.Authorized", "shipment.Rejected", "payment.Voided"))
  assert.emitted(host, "order.Completed", { payload = { order_id = "O-1" } })
  assert.emitted(host, "order.Cancelled", { payload = { order_id = "O-2" } })
end

cases["saga-repair: Cancelling"] = function(case, code)
  local host = case:open(code)
  for _, id in ipairs { "O-1", "O-2" } do
    case:give("order", id, "order.Placed", { order_id = id })
    if id == "O-2" then case:give("order", id, "payment.Authorized", { order_id = id }) end
    case:give("order", id, "order.CancelRequested", { order_id = id })
  end
  assert.published(host, "payments", "payment.Void", { key = "O-1" })
  assert.published(host, "payments", "payment.Void", { count = 1 })
  assert.published(host, "mail", "mail.RefuseCancellation", { payload = { order_id = "O-2" } })
end

cases["saga-calls: Calling services from a saga"] = function(case, code)
  local host = case:open(code, { http = { allow = { "pay.example", "ship.example" } } })
  host:mock_http("https://pay.example/", { json = { id = "ch-1" } })
  host:mock_http("https://ship.example/", { status = 402 })
  case:give("order", "O-1", "order.Placed", { order_id = "O-1", total = 12 })
  local charge, shipment, refund = unpack(host:requests())
  assert.same({ order = "O-1", amount = 12 }, charge.json)
  assert.equal("ch-1", shipment.json.charge)
  assert.same({ order_id = "O-1", undoes = charge.headers["idempotency-key"] }, refund.json)
end

cases["saga-steps: Local aggregates"] = function(case, code)
  local host = case:open(([[return {
    moontide.aggregate "hotel.room" { apply = { ["*"] = function() end }, commands = {
      reserve = function(_, args) return moontide.event("room.Reserved", args) end,
      release = function() return moontide.event("room.Released", {}) end,
      charge = function() return moontide.reject "declined" end } },
    moontide.saga "booking" { id = moontide.by "booking_id", starts = { "booking.Made" }, steps = {
      %s { name = "payment", aggregate = "hotel.room", command = "charge", compensate = false } } } }]]):format(code))
  case:give("booking", "B-1", "booking.Made", { booking_id = "B-1", room = "12" })
  assert.dispatched(host, "hotel.room", "12", "room.Reserved", { payload = { booking_id = "B-1" } })
  assert.dispatched(host, "hotel.room", "12", "room.Released")
end

return cases
