-- The examples of the pages about sagas and their steps.
local assert = require "luassert"
local manual = require "spec.support.manual"
local moontide = require "moontide"
local sets = require "spec.support.manual_settings"

local cases = {}

local KAFKA = { kafka = { url = "kafka://127.0.0.1:1" } }
local TRANSFER = "sagas: Finding a saga by a second id"
local PURCHASE = "saga-steps: Saga steps"
local MESSAGES = "saga-steps: Steps that send messages"

local function running(host, name)
  return #host:query(("SELECT saga_id FROM %s WHERE completed_at IS NULL"):format(name or "SAGA_INSTANCES"))
end

cases["sagas: Sagas"] = function(case, code)
  local host = case:open(code)
  for _, book in ipairs { "B-80", "B-81" } do
    case:give("library.hold", book, "hold.Placed", { reader = "Grace" })
    case:give("library.book", book, "book.Returned")
  end
  case:give("library.book", "B-82", "book.Returned")
  assert.emitted(host, "hold.Ready", { payload = { reader = "Grace" }, count = 2 })
  case:give("library.book", "B-80", "book.Lent", { reader = "Grace" })
  assert.equal(1, running(host))
  host:advance "3d"
  case:run()
  assert.same({ 0, 1 }, { running(host), #host:emitted "hold.Expired" })
  assert.emitted(host, "hold.Expired", { key = "B-81" })
  case:give("library.hold", "B-81", "hold.Placed", { reader = "Alan" })
  assert.equal(1, running(host))
end

cases[TRANSFER] = function(case, code)
  local host = case:open(code)
  case:give("library.hold", "B-80", "hold.TransferWanted", { book = "B-80", branch = "East" })
  case:give("library.hold", "B-80", "hold.Shipped", { book = "B-80", parcel_no = "P-1" })
  assert.equal(1, running(host))
  case:give("parcel", "P-1", "parcel.Delivered", { parcel_no = "P-1" })
  assert.equal(0, running(host))

  case:give("library.hold", "B-81", "hold.TransferWanted", { book = "B-81", branch = "East" })
  host:append("parcel", "P-2", { moontide.event("parcel.Delivered", { parcel_no = "P-2" }) })
  case.rig:run()
  assert.equal(1, running(host))
  case:give("library.hold", "B-81", "hold.Shipped", { book = "B-81", parcel_no = "P-2" })
  assert.equal(0, running(host))
end

cases["rules/sagas: Changing associations"] = manual.everywhere(function(case, code)
  local host = case:open(manual.code(TRANSFER))
  case:give("library.hold", "B-80", "hold.TransferWanted", { book = "B-80", branch = "East" })
  case.db:execute [[CREATE TABLE my_parcels (book VARCHAR(20), parcel_no VARCHAR(20));
    INSERT INTO my_parcels VALUES ('B-80', 'P-1'), ('B-81', 'P-2');]]
  host:pause "hold-transfer"
  case.db:client(code)
  host:resume "hold-transfer"
  case:give("parcel", "P-1", "parcel.Delivered", { parcel_no = "P-1" })
  assert.equal(1, #host:query "SELECT saga_id FROM SAGA_INSTANCES WHERE completed_at IS NOT NULL")
end)

local function request_and_reply(case)
  local partner = case:open(manual.code "rules/sagas: Replying", { brokers = KAFKA })
  local library = case:open(manual.code "sagas: Request and reply", { brokers = KAFKA })
  case:give("library.hold", "answered", "hold.SearchWanted", { title = "Emma" })
  assert.equal("stored", partner:deliver("requests", library:relay()[1]))
  assert.equal("stored", library:deliver("partner-replies", partner:relay()[1]))
  case:give("library.hold", "ignored", "hold.SearchWanted", { title = "Persuasion" })
  library:advance "30s"
  case:run()
  local open = library:query "SELECT saga_id FROM SAGA_INSTANCES WHERE completed_at IS NULL"
  assert.same({ { saga_id = "answered" } }, open)
  assert.matches('"copies": ?2', case.db:value "SELECT state_json FROM SAGA_INSTANCES WHERE saga_id = 'answered'")
end

cases["sagas: Request and reply"] = request_and_reply
cases["rules/sagas: Replying"] = request_and_reply

cases["sagas: Changing the state"] = function(case, code)
  local script = manual.code "sagas: Sagas"
  case:open(script)
  case:give("library.hold", "B-80", "hold.Placed", { reader = "Grace" })
  local host = case:deploy((script:gsub("restart = true,", "%0" .. code)
    :gsub("reader = saga.state.reader", "readers = saga.state.readers")))
  case:give("library.book", "B-80", "book.Returned")
  assert.emitted(host, "hold.Ready", { payload = { readers = { "Grace" } } })
end

cases["rules/sagas: A separate table"] = manual.everywhere(function(case, code)
  local host = case:open(manual.code "rules/saga-steps: Cancelling",
    { files = { ["moontide.conf.lua"] = "return {" .. code .. "}" } })
  case:give("order", "O-1", "order.Placed", { order_id = "O-1", total = 10 })
  assert.same({ 1, 0 }, { running(host, "order_sagas"), running(host) })
end)

cases[PURCHASE] = function(case, code)
  local host = case:open(code, { http = { allow = { "127.0.0.1:8025" } } })
  host:mock_http("http://127.0.0.1:8025/", { json = { id = "ch-1" } })
  host:mock_http("http://127.0.0.1:8025/orders", { status = 402 })
  case:give("library.purchase", "B-90", "purchase.Requested", { book = "B-90", cents = 12 })
  local charge, order, refund = unpack(host:requests())
  assert.same({ book = "B-90", cents = 12 }, charge.json)
  assert.equal("ch-1", order.json.charge)
  assert.same({ book = "B-90", undoes = charge.headers["idempotency-key"] }, refund.json)
  assert.emitted(host, "purchase.Cancelled", { key = "B-90", count = 1 })
end

cases["saga-steps: Testing with a mock"] = function(case, code)
  local app = case:folder { ["spec/purchase_spec.lua"] = code, ["handlers/purchase.lua"] = manual.code(PURCHASE),
    ["moontide.conf.lua"] = manual.code(PURCHASE .. " (2)") }
  assert.matches("\n1%.%.1\n", manual.succeeds(app:moontide("test", "-o", "TAP", { env = { DATABASE_URL = "" } })))
end

cases[MESSAGES] = function(case, code)
  local host = case:open(code)
  local function commands(book, ...)
    local before, types = #host:published(), {}
    for _, event_type in ipairs { "purchase.Approved", ... } do
      case:give("library.purchase", book, event_type, { book = book })
    end
    for i, message in ipairs { unpack(host:published(), before + 1) } do types[i] = message.type end
    return types
  end
  assert.same({ "budget.Reserve", "order.Place", "budget.Spend" },
    commands("B-90", "budget.Reserved", "order.Accepted"))
  assert.same({ "budget.Reserve", "order.Place", "budget.Release" },
    commands("B-91", "budget.Reserved", "order.Rejected", "budget.Released"))
  assert.same({ "budget.Reserve" }, commands("B-92", "budget.Refused"))
  assert.published(host, "supplier", "order.Place", { payload = { book = "B-90" } })
  for book, outcome in pairs { ["B-90"] = "completed", ["B-91"] = "compensated", ["B-92"] = "cancelled" } do
    local found = host:call("sagas.list", { outcome = outcome }).sagas
    assert.same({ 1, book }, { #found, found[1].id })
  end
end

cases[MESSAGES .. " (2)"] = sets({ strict = true, ["outbox.relay"] = true }, nil, MESSAGES)

cases["rules/saga-steps: Conditional steps"] = function(case, code)
  local host = case:open(([[return { moontide.publisher "payments" { to = "stdout:" },
    moontide.saga "order" { id = moontide.by "order_id", starts = { "order.Placed" },
      steps = { %s } } }]]):format(code))
  case:give("order", "O-1", "order.Placed", { order_id = "O-1", total = 0 })
  case:give("order", "O-2", "order.Placed", { order_id = "O-2", total = 5 })
  assert.published(host, "payments", "payment.Authorize", { count = 1 })
  assert.published(host, "payments", "payment.Authorize", { key = "O-2" })
end

cases["rules/saga-steps: Local aggregates"] = function(case, code)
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

cases["rules/saga-steps: Cancelling"] = function(case, code)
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

return cases
