local dialect = require "spec.support.dialect"
local erasure = require "spec.support.erasure"

local name, holders, summary = erasure.name, erasure.holders, erasure.summary

local UUID = "0190C9D2-7B7E-7CC3-98C4-DC0C0C07398F"
local CALLED = [[add(moontide.event_type "Called" { store = "typed", fields = { customer = t.text(), name = t.text() },
  personal = { subject = "customer", erase = { name = "" } } })]]

dialect.each(function(database)
  local rig
  after_each(function() rig:close() end)

  local function state() return rig:value "SELECT state AS value FROM MOONTIDE_ERASURES" end

  it("reports events without a subject, and erases them once the stream's id is the subject", function()
    local MOVED = [[add(moontide.event_type "Moved" { personal = { subject = "customer", %s erase = { to = "" } } })]]
    rig = erasure.start(database, MOVED:format "")
    rig:append("C-1", "Moved", { to = "Ann Street" })
    rig:append("C-2", "Moved", { to = "Bob Street" })
    rig.host:emit("Moved", { to = "Ann Lane" }, { key = "C-1" })
    assert.same({ "events Moved 2" }, summary(rig.host:forget("C-1").remaining))
    erasure.deploy(rig, MOVED:format "stream = true,")
    assert.is_true(rig.app:json("forget", "--resume").complete)
    assert.same({}, holders(rig, "Ann"))
    assert.same({ "event_store" }, holders(rig, "Bob"))
  end)

  it("warns of an unknown subject, and of a member that no event has", function()
    rig = erasure.start(database)
    name(rig, "C-1", "Ann")
    assert.same({ "subject - -" }, summary(rig.app:json("forget", "C-9").warnings))
    assert.matches("warnings:\n  members 'Named': none .* has the member 'contact.phone'", rig.app:ok("forget", "C-1"))
  end)

  it("finds a UUID in either case", function()
    local called = CALLED:gsub("fields = { customer = t.text", "recorded = true, fields = { customer = t.uuid")
    rig = erasure.start(database, called)
    name(rig, UUID, "Ann One")
    name(rig, UUID:lower(), "Ann Two")
    rig.host:emit("Called", { customer = UUID, name = "Ann Three" })
    rig:run()
    assert.equal(3, rig.host:forget(UUID).events)
    assert.same({}, holders(rig, "Ann"))
  end)

  it("erases what a job emits later, and its unique text, but no new data", function()
    rig = erasure.start(database, CALLED .. [[add(moontide.listener "caller" { delivery = "deferred", on = {
      Called = function(event, ctx)
        ctx:emit("Named", { customer = "C-1", name = event.payload.name:upper() })
      end } })]])
    rig.host:emit("Called", { customer = "C-1", name = "Ann Lee" }, { unique = "call:Ann Lee" })
    rig.host:forget "C-1"
    assert.equal("partial", state())
    name(rig, "C-1", "Berta")
    rig:run()
    rig.app:ok("forget", "--resume")
    assert.equal("done", state())
    assert.same({ {}, {} }, { holders(rig, "ANN"), holders(rig, "Ann") })
    assert.equal("Berta", rig.host:read("people", "C-1").name)
  end)

  it("deletes the digest of a command that a job sends later", function()
    rig = erasure.start(database, CALLED .. [[
      add(moontide.aggregate "card" { apply = { Named = function() end },
        commands = { name = function(_, args) return moontide.event("Named", args) end } })
      add(moontide.listener "caller" { delivery = "deferred", on = { Called = function(event, ctx)
        ctx:dispatch("card", "K-1", "name", event.payload, { command_id = ctx.delivery_id })
      end } })]], { strict = true })
    rig.host:emit("Called", { customer = "C-1", name = "Ann" })
    rig.host:forget "C-1"
    rig:run()
    assert.equal(1, rig.app:count "COMMAND_RESULTS WHERE digest IS NOT NULL")
    rig.app:ok("forget", "--resume")
    assert.same({ 0, {} }, { rig.app:count "COMMAND_RESULTS WHERE digest IS NOT NULL", holders(rig, "Ann") })
  end)

  it("reports a job request of the subject that has values of its own", function()
    rig = erasure.start(database, CALLED .. [[add(moontide.listener "caller" { delivery = "deferred",
      on = { Called = function() end } })]])
    name(rig, "C-1", "Ann")
    rig.app.db:execute [[INSERT INTO MOONTIDE_JOB_REQUESTS (id, requested_at, event_type, payload)
      VALUES ('00000000-0000-7000-8000-000000000003', (SELECT max(occurred_at) FROM EVENT_STORE),
        'Called', '{"customer":"C-1","name":"Second Name"}')]]
    for _ = 1, 2 do assert.same({ "job-requests Called 1" }, summary(rig.host:forget("C-1").remaining)) end
  end)

  it("reports the ids that hold an erased value", function()
    rig = erasure.start(database)
    rig:append("of Ann", "Named", { customer = "C-1", name = "Ann" })
    rig.app.db:execute [[INSERT INTO MOONTIDE_INBOX (id, inbox_name, message_id, resend, received_at)
      SELECT id, 'mail', 'from Ann', 0, occurred_at FROM EVENT_STORE]]
    for _ = 1, 2 do assert.same({ "ids - 1", "ids mail 1" }, summary(rig.host:forget("C-1").remaining)) end
  end)

  it("reports the subject's events that hold an erased value in an undeclared member", function()
    local BILLED = [[add(moontide.event_type "Billed" { personal = { subject = "customer", stream = true,
      erase = { to = "" } } })]]
    rig = erasure.start(database)
    name(rig, "C-1", "Ann")
    name(rig, "C-2", "Bob")
    for _, customer in ipairs { "C-1", "C-2" } do rig:append(customer, "Billed", { to = "Dr Ann" }) end
    rig.host:emit("Billed", { to = "Ann" }, { key = "C-1" })
    for _ = 1, 2 do assert.same({ "events Billed 2" }, summary(rig.host:forget("C-1").remaining)) end
    assert.equal("partial", state())
    erasure.deploy(rig, BILLED)
    assert.same({ "events event-capture 1", "events event-store 1" },
      summary(rig.app:json("forget", "--resume").erased))
    assert.equal("done", state())
    assert.is_true(rig.host:forget("C-1").complete)
  end)

  it("reports an undeclared member of a typed event", function()
    local called = CALLED:gsub("fields = {", "recorded = true, %0 note = t.text(),")
    rig = erasure.start(database, called)
    rig.host:emit("Called", { customer = "C-1", name = "Ann", note = "ask for Ann" })
    for _ = 1, 2 do assert.same({ "events Called 1" }, summary(rig.host:forget("C-1").remaining)) end
    erasure.deploy(rig, (called:gsub("erase = {", '%0 note = "",')))
    assert.same({ true, {} }, { rig.app:json("forget", "--resume").complete, holders(rig, "Ann") })
  end)

  it("reports an event without a subject in any stream, if it holds an erased value", function()
    local MOVED = [[add(moontide.event_type "Moved" { %s personal = { subject = "customer", erase = { to = "" } } })]]
    rig = erasure.start(database, MOVED:format "")
    name(rig, "C-1", "Ann")
    rig:append("O-1", "Moved", { buyer = "C-1", to = "Ann Street" })
    rig:append("O-2", "Moved", { buyer = "C-2", to = "Bob Street" })
    rig.host:emit("Moved", { buyer = "C-1", to = "Ann Lane" })
    rig.host:forget "C-1"
    assert.same({ "events Moved 2" }, summary(rig.app:json("forget", "--resume").remaining))
    erasure.deploy(rig, MOVED:format "revision = 1, upcast = { [0] = function(p) p.customer = p.buyer; return p end },")
    assert.same({ true, {} }, { rig.app:json("forget", "--resume").complete, holders(rig, "Ann") })
  end)

  it("finds copies in the events of any type, with or without --scan", function()
    local TYPES = [[add(moontide.event_type "Billed" { %s })
      add(moontide.event_type "Faxed" { store = "typed", recorded = true,
        fields = { customer = t.text(), to = t.text() }, %s })]]
    local PERSONAL = 'personal = { subject = "customer", erase = { to = "" } }'
    rig = erasure.start(database, TYPES:format("", ""))
    name(rig, "C-1", "Ann")
    rig:append("O-1", "Billed", { customer = "C-1", to = "Dr Ann" })
    name(rig, "C-2", "Bob")
    rig:append("O-2", "Billed", { customer = "C-2", to = "Ann" })
    for _, kind in ipairs { "Billed", "Faxed" } do rig.host:emit(kind, { customer = "C-1", to = "Dr Ann" }) end
    rig.app:ok("forget", "C-1")
    assert.not_matches("cannot find", rig.app:ok("forget", "C-1", "--scan"))
    assert.same({ "events Billed 2", "events Faxed 1" }, summary(rig.app:json("forget", "--resume").remaining))
    erasure.deploy(rig, TYPES:format(PERSONAL, PERSONAL))
    assert.same({ true, {} }, { rig.app:json("forget", "--resume").complete, holders(rig, "Dr Ann") })
    assert.matches("scan cannot find", rig.app:ok("forget", "C-1", "--scan"))
  end)

  it("finds a captured event by any spelling of its subject", function()
    rig = erasure.start(database, [[add(moontide.event_type "Rated" {
      fields = { customer = t.decimal(6, 2), name = t.text() },
      personal = { subject = "customer", erase = { name = "" } } })]])
    rig.host:emit("Rated", { customer = "1.50", name = "Ann" })
    rig.host:emit("Rated", { customer = "1.05", name = "Bob" })
    rig.host:emit("Named", { customer = UUID:gsub("C", "c"), name = "Ann" })
    assert.same({ 1, 1 }, { rig.host:forget("01.500").events, rig.host:forget(UUID).events })
    assert.same({}, holders(rig, "Ann"))
  end)

  it("is partial until a SQL projection has received each stored spelling of the subject", function()
    rig = erasure.start(database, [[add(moontide.sql_projection "labels" { on = { Named = function() end,
      ["subject.Forgotten"] = function() end } })]])
    name(rig, UUID, "Ann")
    rig.host:forget(UUID:lower())
    rig:run()
    assert.same({ UUID }, rig.app:json("forget", "--resume").remaining[1].ids)
    rig.host:forget(UUID)
    rig:run()
    rig.app:ok("forget", "--resume")
    assert.equal(2, rig.app:count "MOONTIDE_ERASURES WHERE state = 'done'")
  end)

  it("finds a short value after an escape", function()
    rig = erasure.start(database, [[add(moontide.saga "letter" { id = moontide.by "customer", starts = { "Named" },
      on = { Named = function(saga, event) saga.state.to = "To:\n" .. event.payload.name; saga:complete() end } })]])
    name(rig, "C-1", "Ann")
    rig:run()
    rig.host:forget "C-1"
    assert.same({}, holders(rig, "Ann"))
  end)

  it("warns of the digests of HTTP requests", function()
    rig = erasure.start(database, [[add(moontide.listener "crm" { start = "beginning", on = {
      Named = function(event, ctx)
        if event.key == "C-2" then ctx:update "UPDATE people SET name = name" end -- SQLite uses its second file
        ctx:http { url = "https://crm.test/", json = event.payload }
      end } })]], { http = { allow = { "crm.test" } } })
    rig.host:mock_http("https://", {})
    for _, customer in ipairs { "C-1", "C-2" } do
      name(rig, customer, "Ann")
      rig:run()
      local file = customer == "C-2" and database.sql_dialect == "sqlite"
      assert.matches(file and "call%-keys '.calls.db', 1 row" or "call%-keys, 1 row", rig.app:ok("forget", customer))
    end
  end)

  it("redacts a stored outage", function()
    rig = erasure.start(database)
    name(rig, "C-1", "Ann")
    rig.app.db:execute [[INSERT INTO MOONTIDE_OUTBOX_PUBLISHERS (publisher_name, outage)
      VALUES ('mail', 'try Ann later')]]
    assert.is_true(rig.host:forget("C-1").complete)
    assert.equal("try *** later", rig:value "SELECT outage AS value FROM MOONTIDE_OUTBOX_PUBLISHERS")
  end)

  it("redacts the rejection of a decision", function()
    rig = erasure.start(database, [[add(moontide.decision "claim" {
      apply = { Named = function(state, event) state.name = event.payload.name end },
      query = function(args) return { tags = args } end,
      run = function(state) return moontide.reject("taken by " .. state.name) end })]])
    erasure.name(rig, "C-1", "Ann")
    rig.host:decide("claim", { customer = "C-1" }, { id = "00000000-0000-7000-8000-000000000001" })
    assert.is_true(rig.host:forget("C-1").complete)
    assert.matches("taken by ***", erasure.dump(rig).command_results, 1, true)
  end)

  it("changes no rejection and no message of another person", function()
    rig = erasure.start(database, [[
      add(moontide.publisher "mail" { to = "stdout:" })
      add(moontide.listener "greeter" { start = "beginning", on = {
        Named = function(event, ctx) ctx:publish("mail", "Hello", { rejected = event.payload.name }) end } })
      add(moontide.aggregate "account" { apply = { Opened = function() end },
        commands = { ask = function(_, args) return moontide.reject(args.why) end } })]])
    for _, customer in ipairs { "7", "8" } do rig:append("course", "Named", { customer = customer, name = "Paris" }) end
    rig:append("7", "Named", { customer = "7", name = "reason" })
    for id, why in pairs { ["7"] = "no funds", ["9"] = "Paris is closed" } do
      rig.host:command("account", id, "ask", { why = why }, { id = "00000000-0000-7000-8000-00000000000" .. id })
    end
    rig:run()
    rig:relay()
    local before = erasure.dump(rig).command_results
    local remaining = rig.host:forget("7").remaining
    assert.equal(before, erasure.dump(rig).command_results)
    assert.equal(1, select(2, erasure.dump(rig).outbox:gsub("Paris", "")))
    assert.same({ "command-results account 1", "outbox mail 2" }, summary(remaining))
    assert.same({ true, true }, { remaining[1].unclear, remaining[2].advisory })
  end)

  it("stays partial if an event that it has left is archived", function()
    rig = erasure.start(database, [[add(moontide.aggregate "card" { closes = true,
        commands = { touch = function() end }, apply = { Moved = function() end } })
      add(moontide.event_type "Moved" { archive = true, personal = { subject = "customer", erase = { to = "" } } })]])
    rig.app:append { { aggregate_type = "card", aggregate_id = "C-1", type = "Moved", payload = '{"to":"Ann"}' },
      { aggregate_type = "card", aggregate_id = "C-1", type = "Moved", payload = '{"to":"Ann"}' },
      { aggregate_type = "card", aggregate_id = "C-1", type = "stream.Closed", occurred_at = "2020-01-01T00:00:00Z" } }
    rig.host:forget "C-1"
    rig.host:close()
    rig.app:ok("run", "--until-idle")
    assert.matches("archived 1 stream", rig.app:ok("archive", "--closed-before", "1ms", "--to", "cards"))
    assert.matches("may be archived", rig.app:expect(1, "forget", "--resume").out)
  end)

  it("erases an event that --force has skipped, once it can be read", function()
    local MOVED = [[add(moontide.event_type "Moved" { revision = 1, upcast = { [0] = function(p) %s end },
      personal = { subject = "customer", erase = { to = "" } } })]]
    rig = erasure.start(database, MOVED:format "return { customer = p.customer, to = p.to, copy = p.to }")
    rig.app:append { { aggregate_id = "C-1", type = "Moved", revision = 0, payload = '{"customer":"C-1","to":"Ann"}' } }
    rig.app:expect(1, "forget", "C-1", "--force")
    rig.app:expect(1, "forget", "--resume")
    erasure.deploy(rig, "")
    for _ = 1, 2 do assert.matches("'Moved': an event was not erased", rig.app:ok("forget", "--resume")) end
    erasure.deploy(rig, MOVED:format "return p")
    rig.app:ok("forget", "--resume")
    assert.same({ "done", {} }, { state(), holders(rig, "Ann") })
  end)
end)

dialect.only("postgres", function(database)
  it("deletes the head of a tag that no event has any more", function()
    local rig = erasure.start(database, [[add(moontide.event_type "Mailed" { tags = { "email" },
      personal = { subject = "customer", erase = { email = moontide.null } } })]])
    finally(function() rig:close() end)
    rig:run()
    rig:append("C-1", "Mailed", { customer = "C-1", email = "ann@example.org" })
    local before = rig.app:count "MOONTIDE_TAG_HEADS"
    rig.host:forget "C-1"
    assert.equal(before - 1, rig.app:count "MOONTIDE_TAG_HEADS")
  end)
end)
