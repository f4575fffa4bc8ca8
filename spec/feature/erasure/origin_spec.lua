-- An erasure changes rows by their origin, and then searches all tables to verify.
local dialect = require "spec.support.dialect"
local erasure = require "spec.support.erasure"
local json = require("moontide").json

local name, holders, summary = erasure.name, erasure.holders, erasure.summary

local MAIL = 'add(moontide.publisher "mail" { to = "stdout:" })'

local function listener(body, options)
  return ([[add(moontide.listener "copier" { start = "beginning", %s on = {
    ["*"] = function(event, ctx) local p = event.payload; %s end } })]]):format(options or "", body)
end

dialect.each(function(database)
  local rig
  after_each(function() rig:close() end)

  local function state() return rig:value "SELECT state AS value FROM MOONTIDE_ERASURES" end
  local function texts(column, from)
    local list = {}
    for i, row in ipairs(rig.host:query(("SELECT %s AS value FROM %s"):format(column, from))) do list[i] = row.value end
    table.sort(list)
    return list
  end
  local function count(from, text) return (select(2, erasure.dump(rig)[from]:gsub(text, ""))) end
  local function drain()
    rig:run()
    rig:relay()
  end
  local function with_table(columns, body, more)
    rig = erasure.start(database)
    rig.app:write("contacts.sql", ("CREATE TABLE IF NOT EXISTS contacts (%s);"):format(columns))
    erasure.deploy(rig, (listener(body, 'tables = "contacts.sql",'):gsub("on = {", "%0" .. (more or ""))))
  end

  it("gives an event without a subject the only subject of its stream", function()
    rig = erasure.start(database)
    for _, event in ipairs { { "O-1", "C-1", "Ann" }, { "O-1", nil, "Ann Later" },
      { "O-2", "C-1", "Ann" }, { "O-2", "C-2", "Bob" }, { "O-2", nil, "Either" } } do
      rig:append(event[1], "Named", { customer = event[2], name = event[3] })
    end
    rig:run()
    local remaining = rig.host:forget("C-1").remaining
    assert.same({ {}, "(erased)" }, { holders(rig, "Ann"), rig.host:read("people", "O-1").name })
    assert.same({ { "events Named 1" }, "Either" }, { summary(remaining), rig.host:read("people", "O-2").name })
  end)

  it("empties the subject's sent message, and needs no review of other customers' orders", function()
    rig = erasure.start(database, MAIL
      .. listener 'ctx:publish("mail", "Line", { text = p.item or p.name }, { ordering_key = "shop" })' .. [[
      add(moontide.projection "carts" { topic = true, on = { Added = function(_, event) return event.payload end } })
      add(moontide.saga "packing" { id = function(event) return event.key end, starts = { "Added" },
        on = { Added = function(saga, event) saga.state.item = event.payload.item end } })]])
    rig:append("O-1", "Named", { customer = "C-1", name = "Brown" })
    for i = 2, 4 do
      rig:append("O-" .. i, "Named", { customer = "C-" .. i, name = "Other" })
      rig:append("O-" .. i, "Added", { item = "Brown boots" })
    end
    drain()
    local before = erasure.dump(rig)
    local report = rig.host:forget "C-1"
    assert.same({ { "outbox mail 1" }, "done", { "members Named -" } },
      { summary(report.remaining), state(), summary(report.warnings) })
    assert.same({ 3, 1 }, { count("outbox", "Brown boots"), count("outbox", "payload={}") })
    assert.same({ before.carts, before.saga_instances }, { erasure.dump(rig).carts, erasure.dump(rig).saga_instances })
  end)

  it("empties a message or saga that holds a value in another case, or only a word of it", function()
    rig = erasure.start(database, MAIL .. listener [[if p.name then
        ctx:publish("mail", "Whole", { p.name:upper():gsub("é", "É") })
        ctx:publish("mail", "Word", { "Dear " .. p.name:match "%S+" })
        ctx:publish("mail", "None", { "Dear customer" })
      end]] .. [[add(moontide.saga "letter" { id = moontide.by "order", starts = { "Named" }, on = {
        Named = function(saga, event) saga.state.to = event.payload.name:match "%S+$"; saga:complete() end } })]])
    rig:append("C-1", "Named", { customer = "C-1", name = "Renée Smith", order = "O-1" })
    drain()
    rig.host:forget "C-1"
    assert.same({ '["Dear customer"]', "{}", "{}" }, texts("payload", "OUTBOX"))
    assert.same({ "{}" }, texts("state_json", "SAGA_INSTANCES"))
  end)

  it("keeps the rest of the state of a completed saga that awaits a reply", function()
    rig = erasure.start(database, MAIL .. [[add(moontide.saga "order" { id = moontide.by "customer",
      starts = { "Named" }, on = { Named = function(saga, event)
        saga.state.name, saga.state.cents = event.payload.name, 5
        saga:complete()
      end } })]])
    name(rig, "C-1", "Ann")
    rig:run()
    rig.app.db:execute [[INSERT INTO SAGA_STEPS (id, instance_id, saga_type, saga_id, step_no, step_name, state,
      command_id, sent_at, updated_at)
      SELECT id, id, saga_type, saga_id, 1, 'pay', 'SENT', id, completed_at, completed_at FROM SAGA_INSTANCES]]
    rig.host:forget "C-1"
    assert.same({ cents = 5, name = "***" }, json.decode(texts("state_json", "SAGA_INSTANCES")[1]))
  end)

  it("erases the rounds of the subject's saga once it awaits nothing, and those that have no saga", function()
    rig = erasure.start(database, MAIL .. [[add(moontide.saga "order" { id = moontide.by "order", starts = { "Named" },
      steps = { { name = "pay", to = "mail", command = "Pay", timeout = "1h", succeeds = "Paid", pivot = true } } })]])
    rig:append("C-1", "Named", { customer = "C-1", name = "Ann Lee", order = "O-1" })
    rig:append("C-2", "Named", { customer = "C-2", name = "Bob", order = "O-2" })
    drain()
    rig.app.db:execute [[INSERT INTO MOONTIDE_SAGA_ROUNDS (message_id, instance_id, step_name, message_json,
        metadata_json, result_json, note)
      SELECT command_id, instance_id, 'pay', '{"to":"Ann Lee"}', '{"by":"Ann Lee"}', '{"dear":"Ann"}', 'rang Ann Lee'
        FROM SAGA_STEPS WHERE saga_id = 'O-1'
      UNION ALL SELECT id, id, 'pay', '{"customer":"C-1","to":"Ann Lee"}', NULL, NULL, NULL
        FROM SAGA_STEPS WHERE saga_id = 'O-1'
      UNION ALL SELECT command_id, instance_id, 'pay', NULL, NULL, '{"dear":"Bob"}', 'rang Bob'
        FROM SAGA_STEPS WHERE saga_id = 'O-2']]
    local remaining = table.concat(summary(rig.host:forget("C-1").remaining), ", ")
    assert.matches("saga-rounds order 1", remaining, 1, true)
    assert.same({ "partial", 4 }, { state(), count("moontide_saga_rounds", "Ann") })
    rig:append("O-1", "Paid", { order = "O-1" })
    drain()
    rig.app:ok("forget", "--resume")
    assert.same({ "done", {} }, { state(), holders(rig, "Ann") })
    assert.same({ "rang ***", "rang Bob" }, texts("note", "MOONTIDE_SAGA_ROUNDS WHERE note IS NOT NULL"))
  end)

  it("keeps the message of a waiting call, and then erases its result, its errors and its effects", function()
    rig = erasure.start(database, MAIL .. [[add(moontide.saga "order" { id = moontide.by "order", starts = { "Named" },
      steps = { { name = "pay", timeout = "9h", pivot = true, retry = { delay = "1h", max_delay = "1h" },
        message = function(_, event) return { to = event.payload.name } end,
        call = function(message, ctx)
          assert(ctx.attempt > 1, "no card for " .. message.to)
          ctx:publish("mail", "Receipt", { "Dear " .. message.to:match "%S+" }, { ordering_key = "shop" })
          return { payer = message.to }
        end } } })]])
    rig:append("C-1", "Named", { customer = "C-1", name = "Ann Lee", order = "O-1" })
    rig:append("C-2", "Named", { customer = "C-2", name = "Bob Ray", order = "O-2" })
    rig:run()
    assert.matches("saga-rounds order 1", table.concat(summary(rig.host:forget("C-1").remaining), ", "), 1, true)
    assert.equal("partial", state())
    rig.host:advance "2h"
    drain()
    assert.equal(1, count("outbox", "Dear Ann"))
    rig.app:ok("forget", "--resume")
    assert.same({ "done", {} }, { state(), holders(rig, "Ann") })
    assert.same({ 1, 1 }, { count("outbox", "Dear Bob"), count("moontide_saga_rounds", "Bob Ray") })
  end)

  it("erases the payload of the subject's finished job, but not before its end", function()
    rig = erasure.start(database, listener [[if p.name then
        ctx:emit("Mail", { to = p.name, copies = { p.name } }, { after = "1h" })
      end]] .. [[add(moontide.event_type "Mail" { store = "typed",
        fields = { to = t.text(), copies = t.list(t.text()) } })
      add(moontide.listener "mailer" { delivery = "deferred", on = { Mail = function() end } })]])
    name(rig, "C-1", "Ann")
    name(rig, "C-2", "Ann")
    rig:run()
    rig.host:forget "C-1"
    assert.same({ "partial", 2, 2 }, { state(), count("typed_mail", "Ann"), count("typed_mail_copies", "Ann") })
    rig.host:advance(3600)
    rig:run()
    rig.app:ok("forget", "--resume")
    assert.same({ "done", 1, 1 }, { state(), count("typed_mail", "Ann"), count("typed_mail_copies", "Ann") })
  end)

  it("reports a handler's table in every run, and keeps digests only until the request is done", function()
    with_table("customer VARCHAR(9), name VARCHAR(30)",
      'if p.name then ctx:execute("INSERT INTO contacts VALUES (?, ?)", p.customer, p.name:lower()) end')
    name(rig, "C-1", "Ann Marker")
    name(rig, "C-2", "Ann Marker")
    rig:run()
    local preview = rig.host:forget("C-1", { dry_run = true }).remaining
    assert.same({ { "sql-projections copier 1" }, { "C-1" } }, { summary(preview), preview[1].ids })
    for _, word in ipairs { "C-1", "--resume", "C-1" } do
      assert.same(preview, rig.app:json("forget", word).remaining)
    end
    assert.same({ "partial", { "ann marker", "ann marker" } }, { state(), texts("name", "contacts") })
    assert.not_matches("marker", erasure.dump(rig).moontide_erasures:lower())
    assert.matches("value ", erasure.dump(rig).moontide_erasures)
    rig.app.db:execute "DELETE FROM contacts WHERE customer = 'C-1'"
    assert.is_true(rig.app:json("forget", "--resume").complete)
    assert.not_matches("value %x", erasure.dump(rig).moontide_erasures)
  end)

  it("reports a row without an owner although a namesake exists, until --accept", function()
    with_table("name VARCHAR(30)",
      'if p.customer == "C-1" then ctx:execute("INSERT INTO contacts VALUES (?)", p.name) end')
    name(rig, "C-1", "Ann")
    name(rig, "C-2", "Ann")
    rig:run()
    assert.same({ "***" }, rig.host:forget("C-1").remaining[1].ids)
    assert.equal("partial", state())
    assert.matches("1 erasure is open", rig.app:ok "status")
    rig.app:ok("forget", "--resume", "--accept")
    assert.equal("done", state())
    assert.not_matches("erasure", rig.app:ok "status")
  end)

  it("waits for a paused listener that cleans its table, also with --accept", function()
    with_table("name VARCHAR(30)", 'ctx:execute("INSERT INTO contacts VALUES (?)", p.name)',
      '["subject.Forgotten"] = function(_, ctx) ctx:execute "DELETE FROM contacts" end,')
    name(rig, "C-1", "Ann")
    rig:run()
    rig.host:pause "copier"
    local report = rig.host:forget("C-1", { accept = true })
    assert.same({ true, { "sql-projections copier -" } }, { report.partial, summary(report.remaining) })
    assert.matches("resume it", report.remaining[1].reason)
    rig.host:resume "copier"
    rig:run()
    assert.is_false(rig.app:json("forget", "--resume").partial)
  end)

  it("stays open if the deployed scripts declare more than its own", function()
    local CALLED = 'add(moontide.event_type "Called" { personal = { subject = "customer", erase = { %s } } })'
    rig = erasure.start(database, CALLED:format 'name = "", phone = ""')
    rig:append("C-1", "Called", { customer = "C-1", name = "Ann", phone = "555-0123" })
    rig:run()
    for _, older in ipairs { CALLED:format 'name = ""', "" } do
      erasure.draft(rig, older)
      assert.matches("'Called': the deployed scripts declare", rig.app:ok("forget", "C-1"))
    end
    erasure.restart(rig, CALLED:format 'name = "", phone = ""')
    assert.same({ true, {} }, { rig.app:json("forget", "--resume").complete, holders(rig, "555-0123") })
  end)

  it("refuses while a projection's new name is not deployed", function()
    local CARDS = 'add(moontide.projection "%s" { %s on = { Named = function(_, event) return event.payload end } })'
    rig = erasure.start(database, CARDS:format("cards", ""))
    name(rig, "C-1", "Ann")
    rig:run()
    erasure.draft(rig, CARDS:format("files", 'renamed_from = "cards",'))
    assert.matches("'files': it still has its former name", rig.app:expect(3, "forget", "C-1").out)
  end)

  it("reports a later event with an erased value, and leaves it to another erasure", function()
    rig = erasure.start(database)
    name(rig, "C-1", "Ann")
    rig:append("I-1", "Billed", { to = "Ann" })
    rig.host:forget "C-1"
    name(rig, "C-1", "Ann")
    for _ = 1, 2 do assert.matches("'Named', 1 row .* is new data", rig.app:ok("forget", "--resume")) end
    assert.same({ "events Billed 1" }, summary(rig.host:forget("C-1").remaining))
  end)

  it("gives each of several open requests its own matches", function()
    rig = erasure.start(database)
    for customer, text in pairs { ["C-1"] = "Ann", ["C-2"] = "Bob" } do
      name(rig, customer, text)
      rig:append("I-" .. customer, "Billed" .. text, { to = text })
    end
    rig.host:forget "C-1"
    rig.host:forget "C-2"
    assert.matches("request 1 of 2: customer=C%-1\n[^\n]*\n  events 'BilledAnn', 1 row[^\n]*\n[^\n]*\n\n"
      .. "request 2 of 2: customer=C%-2\n[^\n]*\n  events 'BilledBob', 1 row", rig.app:ok("forget", "--resume"))
    assert.matches('"subject":"customer=C%-1".*\n.*"subject":"customer=C%-2"',
      rig.app:ok("forget", "--resume", "--json"))
  end)

  it("takes no member's name and no id for a match", function()
    rig = erasure.start(database)
    rig:append("price-1", "Named", { customer = "price-1", name = "Price", price = 5 })
    rig:append("price-1", "Named", { customer = "price-1", name = "abcd", unitPrice = 5,
      order = "00000000-abcd-7000-8000-000000000000" })
    rig:run()
    assert.is_true(rig.host:forget("price-1").complete)
  end)

  it("stays open for a row whose key an erased member gave", function()
    rig = erasure.start(database, [[add(moontide.projection "lookup" {
      key = function(event) return event.payload.name:lower() end, on = { Named = function() end } })]])
    name(rig, "C-1", "Ann")
    rig:run()
    rig.host:forget("C-1", { force = true })
    assert.same({ "read-models lookup 1" }, summary(rig.app:json("forget", "--resume").remaining))
    assert.equal("partial", state())
  end)

  it("stays open for the subject's rows whose events retention has deleted", function()
    rig = erasure.start(database, MAIL .. listener('ctx:publish("mail", "Copy", p)', 'source = "event-capture",') .. [[
      add(moontide.projection "seen" { source = "event-capture", on = { Named = function(_, e) return e.payload end } })
      add(moontide.saga "visit" { source = "event-capture", id = moontide.by "customer", starts = { "Named" },
        on = { Named = function(saga, event) saga.state.name = event.payload.name end } })]],
      { capture = { max_rows = 1 } })
    for i = 1, 3 do rig.host:emit("Named", { customer = "C-" .. i, name = "Name " .. i }, { key = "C-" .. i }) end
    drain()
    for _ = 1, 2 do rig:run_program() end
    assert.equal(1, rig.app:count "EVENT_CAPTURE_RECORDS")
    assert.same({ "outbox mail 1", "read-models seen -", "read-models seen 1", "sagas visit 1" },
      summary(rig.host:forget("C-1").remaining))
    assert.equal("partial", state())
  end)

  it("erases a customer who is not in an archive, also in a row that archived events share", function()
    rig = erasure.start(database, [[add(moontide.aggregate "order" { closes = true,
        commands = { touch = function() end }, apply = { ["*"] = function() end } })
      add(moontide.projection "shops" { key = moontide.by "shop", on = {
        Named = function(state, event) state[event.payload.customer] = event.payload.name end,
        Paid = function(state, event) state.fees, state.till = (state.fees or 0) + 1, event.key end } })]])
    local paid = { aggregate_type = "order", aggregate_id = "O-1", type = "Paid", payload = '{"shop":"S"}' }
    rig.app:append { paid, paid,
      { aggregate_type = "order", aggregate_id = "O-1", type = "stream.Closed", occurred_at = "2020-01-01T00:00:00Z" } }
    rig:run_program()
    assert.matches("archived 1 stream", rig.app:ok("archive", "--closed-before", "1ms", "--to", "orders"))
    rig:append("C-1", "Named", { customer = "C-1", name = "Ann", shop = "S" })
    rig:run()
    assert.is_true(rig.host:forget("C-1").complete)
    assert.same({ fees = 2, till = "O-1", ["C-1"] = "(erased)" }, rig.host:read("shops", "S"))
  end)
end)
