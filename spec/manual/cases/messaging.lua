-- Examples of the pages about HTTP, sending and receiving messages, and connectors.
-- The testing kit replaces every destination.
local assert = require "luassert"
local kit = require "spec.support.kit"
local manual = require "spec.support.manual"
local sets = require "spec.support.manual_settings"

local cases = {}

local HIDDEN = "***"
local KAFKA = { kafka = { url = "kafka://127.0.0.1:1" } }

local function token(letter)
  return letter:rep(40)
end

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

-- Runs `body` as a spec of the tutorial's library, with one more script.
local function passes(case, body, script, configuration)
  local app = case:folder { ["moontide.conf.lua"] = configuration, ["handlers/example.lua"] = script,
    ["handlers/book.lua"] = manual.tutorial "book", ["handlers/loans.lua"] = manual.tutorial "loans",
    ["spec/example_spec.lua"] = 'local testing = require "moontide.testing"\nit("runs", function()\n'
      .. body .. "end)" }
  assert.matches("\n1%.%.1\n", manual.succeeds(app:moontide("test", "-o", "TAP", { env = { DATABASE_URL = "" } })))
end

cases["http: Tokens"] = sets({ strict = true, ["admin.tokens.kiosk.token"] = HIDDEN,
  ["admin.tokens.kiosk.scopes"] = { "commands:library.book", "read-models:loans" } }, { KIOSK_TOKEN = token "k" })

cases["rules/http: The server"] = sets({ ["admin.listen"] = "127.0.0.1:7780", ["admin.token"] = HIDDEN,
  ["admin.tokens.shop.token"] = HIDDEN, ["admin.tokens.shop.scopes"] = { "read", "write" } },
  { ADMIN_TOKEN = token "a", SHOP_TOKEN = token "s" })

cases["rules/http: Calls from other origins"] = sets({
  ["admin.cors_origins"] = { "https://shop.example.com", "http://localhost:5173" },
  ["admin.tokens.page.token"] = HIDDEN, ["admin.tokens.page.scopes"] = { "read-models:catalog" } },
  { PAGE_TOKEN = token "p" })

cases["outbox: Sending messages"] = manual.everywhere(function(case, code)
  local host = case:open(code)
  case:give("library.book", "B-160", "book.Returned")
  assert.published(host, "website", "book.Available", { key = "B-160", payload = { book = "B-160" }, count = 1 })
end)

cases["outbox: Sending messages (2)"] = sets { strict = true, ["outbox.relay"] = true }

cases["outbox: Destinations"] = function(case, code)
  publish(case, "return " .. code, { "website" }, { brokers = KAFKA })
end

cases["outbox: Destinations (2)"] = sets({ strict = true, ["brokers.kafka.url"] = KAFKA.kafka.url },
  { KAFKA_URL = KAFKA.kafka.url })

cases["outbox: Routes"] = function(case, code)
  local host = case:open(code)
  case:give("library.book", "B-160", "book.Lent", { reader = "Ada" })
  case:give("library.book", "B-160", "book.Returned")
  case:give("library.film", "F-1", "book.Lent", { reader = "Ada" })
  case.rig:relay()
  local sent = host:sent "city"
  assert.same({ 1, "org.example.library.loan", { book = "B-160" } }, { #sent, sent[1].type, sent[1].payload })
  assert.same({}, host:published())
end

cases["outbox: Testing"] = function(case, code)
  passes(case, code, manual.code "outbox: Sending messages", manual.code "outbox: Sending messages (2)")
end

cases["rules/messaging: Source and headers"] = function(case, code)
  local sent = publish(case, "return " .. code, { "orders" }, { brokers = KAFKA })[1]
  assert.same({ "/shop/east", sent.id, "thing.Done" },
    { sent.source, sent.headers["event-id"], sent.headers["event-type"] })
end

-- Only the program itself calls the function.
cases["rules/messaging: Functions"] = function(case, code)
  publish(case, code, { "log" })
  local app = case.rig.app
  case:give("thing", "T-2", "Go")
  case:stop()
  app:configure("outbox = { relay = true }, partitions = " .. kit.partitions)
  local result = app:expect(0, "run", "--until-idle")
  assert.matches('thing%.Done.*{\\?"n\\?":1}', result.out .. result.err)
end

local function scan(host)
  assert.equal("ignored", host:deliver("branch-boxes", { headers = {}, body = '{"kind":"heartbeat"}' }))
  local report = { headers = {}, body = '{"kind":"scan","scan_id":7,"barcode":"B-171"}' }
  assert.equal("stored", host:deliver("branch-boxes", report))
  assert.equal("duplicate", host:deliver("branch-boxes", report))
end

cases["inbox: Brokers"] = function(case, code)
  local host = case:open("return " .. code)
  scan(host)
  assert.equal(1, #host:emitted())
  assert.emitted(host, "box.Dropped", { key = "B-171", payload = { book = "B-171" } })

  host = case:open("return " .. code:gsub("from =", 'aggregate = "library.box", %0'))
  scan(host)
  local event = host:call("events.list").events[1]
  assert.same({ "library.box", "B-171" }, { event.aggregate_type, event.aggregate_id })
end

cases["inbox: Testing"] = function(case, code)
  local more = [[assert.equal("book.Returned", host:call("events.list").events[2].type)
    assert.equal("refused", host:deliver("returns-box", { headers = { ["event-id"] = "m-2" }, body = "<xml/>" }))
  ]]
  passes(case, code .. more, manual.code "inbox: Receiving messages", manual.code "inbox: Receiving messages (2)")
end

cases["rules/messaging: Renaming an inbox"] = manual.everywhere(function(case, code)
  local message = { id = "m-1", type = "payment.Authorized", payload = {} }
  case:open 'return moontide.inbox "replies" { from = "kafka:replies" }':deliver("replies", message)
  local host = case:deploy(code)
  assert.same({ "duplicate", "duplicate" }, { host:deliver("payments", message), (host:deliver("replies", message)) })
end)

cases["connectors/brokers: Brokers"] = sets({ ["brokers.kafka.url"] = "kafka://localhost:9092",
  ["brokers.kafka.options.compression.type"] = HIDDEN, ["brokers.partner.url"] = "amqps://127.0.0.1:1",
  ["brokers.partner.options.tls_ca"] = HIDDEN }, { AMQP_URL = "amqps://127.0.0.1:1" },
  "connectors/brokers: Brokers (2)")

cases["connectors/brokers: Brokers (2)"] = function(case, code)
  publish(case, code, { "payments", "carrier" },
    { brokers = { kafka = KAFKA.kafka, partner = { url = "amqp://127.0.0.1:1" } } })
end

cases["connectors/webhooks: Webhooks"] = sets({ ["outbox.relay"] = true, ["secrets.mail"] = HIDDEN },
  { MAIL_WEBHOOK_SECRET = "whsec_" .. token "A" }, "connectors/webhooks: Webhooks (2)")

cases["connectors/webhooks: Webhooks (2)"] = function(case, code)
  publish(case, code, { "mail" }, { secrets = { mail = "whsec_" .. ("A"):rep(32) } })
end

cases["connectors/webhooks: Credentials, TLS and concurrency"] = sets({ ["brokers.mail.options.concurrency"] = HIDDEN,
  ["brokers.mail.options.headers.Authorization"] = HIDDEN }, { MAIL_TOKEN = token "m" })

local MONGODB = { ["brokers.mongodb.url"] = "mongodb://localhost/app?***" }
local COLLECTION = "connectors/mongodb: MongoDB outbox"

cases[COLLECTION] = sets(MONGODB)

-- Only loaded: relaying needs a replica set, which spec/driver/net/mongodb_spec.lua has.
cases[COLLECTION .. " (2)"] = function(case)
  sets(MONGODB, {}, COLLECTION .. " (2)")(case, manual.code(COLLECTION))
end

return cases
