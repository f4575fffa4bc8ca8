-- Tags: #wide
-- A match needs a review unless its row's origin or content shows another owner.
local dialect = require "spec.support.dialect"
local erasure = require "spec.support.erasure"
local moontide = require "moontide"

local HOMES = [[add(moontide.publisher "mail" { to = "stdout:" })
add(moontide.event_type "Moved" { archive = true,
  personal = { subject = "customer", erase = { street = "", town = "", name = "" } } })]]

local TICKET = [[add(moontide.saga "ticket" { source = "event-capture", id = function(event) return event.key end,
  starts = { "Asked" }, on = { Asked = function(saga, event) saga.state = event.payload; saga:complete() end } })]]

local ORDER = [[add(moontide.aggregate "order" { closes = true, apply = { ["*"] = function() end },
  commands = { Ship = function() return moontide.reject "not to New York" end } })]]

local STREET, TOWN = "14 Mill Lane", "New York"

dialect.each(function(database)
  local rig
  after_each(function() rig:close() end)

  local function append(kind, id, type, payload)
    rig.host:append(kind, tostring(id), { moontide.event(type, payload) })
  end

  -- Customer 1 is the subject, and 2 and C-4 live in the same town.
  local function start(more)
    rig = erasure.start(database, HOMES .. (more or ""))
    append("customer", 1, "Moved", { customer = 1, street = STREET, town = TOWN })
    append("customer", 2, "Moved", { customer = 2, street = "2 Park Row", town = TOWN, name = "York" })
    append("customer", 3, "Moved", { customer = 3, street = "3 Quay Side", town = "Whitby", name = "Smith" })
    append("customer", "C-4", "Moved", { customer = "C-4", street = "4 Elm Road", town = TOWN, name = "Smith" })
  end

  local function reviews(options)
    rig:run()
    rig:relay()
    local report, entries = rig.host:forget("1", options), {}
    for _, entry in ipairs(report.remaining) do entries[#entries + 1] = entry.unclear and entry or nil end
    assert.equal(#entries > 0, report.partial)
    return entries
  end

  it("excuses a handler's row only by the id, key or unique value of a subject who has the value too", function()
    start()
    append("order", 12, "Moved", { customer = 2 })
    append("order", 13, "Moved", { customer = 2 })
    append("order", 13, "Moved", { customer = 3 })
    rig.app:write("notes.sql", [[CREATE TABLE IF NOT EXISTS notes (label VARCHAR(30) PRIMARY KEY,
      customer VARCHAR(9), a VARCHAR(40), b VARCHAR(40), body VARCHAR(60));]])
    erasure.deploy(rig, HOMES .. [[add(moontide.listener "notes" { start = "now", tables = "notes.sql",
      on = { Noted = function() end } })]])
    local excused = { id = { a = "2" }, prefixed = { a = "C-4", b = "1" }, order = { a = "12" },
      tagged = { customer = "2", a = "1" }, unique = { a = "1", body = "at 2 PARK ROW, " .. TOWN } }
    local open = { nobody = {}, elsewhere = { customer = "3", a = "2" }, unknown = { customer = "cus_9" },
      either = { a = "1", b = "2" }, joint = { a = "13" }, common = { a = "Smith" }, longer = { a = "12 Park Row" },
      word = { a = "York" }, own = { customer = "1", a = "C-4" }, ["C-4"] = { body = STREET },
      amount = { a = "1", body = moontide.json.encode { items = 2, town = TOWN } } }
    local expected = {}
    for _, rows in ipairs { excused, open } do
      for label, row in pairs(rows) do
        rig.host:query("INSERT INTO notes VALUES (?, ?, ?, ?, ?)", label, row.customer or moontide.null, row.a or "",
          row.b or "", row.body or TOWN)
        expected[#expected + 1] = rows == open and label or nil
      end
    end
    table.sort(expected)
    for _, dry_run in ipairs { true, false } do
      local ids = reviews({ dry_run = dry_run })[1].ids
      table.sort(ids)
      assert.same(expected, ids)
    end
  end)

  it("takes an undeclared event for another person's only if that subject is known", function()
    start 'add(moontide.event_type "Tagged" { tags = { "customer" } })'
    append("charge", "ch_1", "Foreign", { customer = "cus_9", to = STREET })
    append("charge", "ch_1", "Follower", { to = STREET })
    append("charge", "ch_2", "Numbered", { customer = 2, to = STREET })
    append("charge", "ch_3", "Tagged", { customer = "cus_8", to = STREET })
    append("charge", "ch_4", "Nested", { payer = { customer = "cus_7", to = STREET } })
    append("customer", 1, "Own", { items = 2, to = TOWN })
    append("trip", 1, "Known", { customer = 3, to = TOWN })
    append("trip", 1, "Known", { to = TOWN })
    append("trip", 2, "Known", { customer = "C-4", to = TOWN })
    append("customer", 3, "Known", { customer = "cus_3", to = TOWN })
    assert.same({ "events Follower 1", "events Foreign 1", "events Nested 1", "events Numbered 1", "events Own 1",
      "events Tagged 1" }, erasure.summary(reviews()))
  end)

  it("knows a subject by a captured event", function()
    start [[add(moontide.listener "mailer" { start = "beginning",
      on = { Booked = function(event, ctx) ctx:publish("mail", "Trip", { to = event.payload.to }) end } })]]
    rig.host:emit("Moved", { customer = "C-5", town = "Leeds" })
    append("trip", 5, "Booked", { customer = "C-5", to = TOWN })
    assert.same({}, reviews())
  end)

  it("stays open for a ticket that only has another customer's number", function()
    start(TICKET)
    rig.host:emit("Asked", { from = STREET }, { key = "3" })
    append("ticket", 2, "Opened", { from = TOWN })
    assert.same({ "events Asked 1", "events Opened 1", "sagas ticket 1" }, erasure.summary(reviews()))
  end)

  for state, script in pairs { declared = TICKET, retired = "" } do
    it(("keeps the %s saga of a stranger's ticket with the subject's number"):format(state), function()
      start(TICKET)
      rig.host:emit("Asked", { from = "9 Green Lane" }, { key = "1" })
      rig:run()
      erasure.deploy(rig, HOMES .. script)
      assert.same({ {}, { "event_capture_records", "saga_instances" } }, { reviews(), erasure.holders(rig, "Green") })
    end)
  end

  it("keeps other people's messages and sagas for a depot with the subject's number", function()
    start [[add(moontide.listener "mailer" { start = "beginning", on = { Moved = function(event, ctx)
        ctx:publish("mail", "Tour", { depot = "1", town = event.payload.town }, { ordering_key = "1" })
      end } })
      add(moontide.saga "depot" { id = function() return "1" end, starts = { "Moved" }, on = { Moved = function(saga, e)
        saga.state[tostring(e.payload.customer)] = { town = e.payload.town }
        if e.key == "C-4" then saga:complete() end
      end } })]]
    assert.same({}, reviews())
    local dump = erasure.dump(rig)
    assert.same({ 2, 2 }, { select(2, dump.outbox:gsub(TOWN, "")), (select(2, dump.saga_instances:gsub(TOWN, ""))) })
  end)

  it("keeps the rejection of another type of aggregate with the subject's number", function()
    start(ORDER)
    rig.host:command("order", "1", "Ship", {}, { id = "00000000-0000-7000-8000-000000000001" })
    assert.same({ "command-results order 1" }, erasure.summary(reviews()))
    assert.same({ "command_results" }, erasure.holders(rig, "not to New York"))
  end)

  it("does not wait for an event without a subject in a stranger's order with the subject's number", function()
    start()
    append("order", 1, "Moved", { customer = 2 })
    append("order", 1, "Moved", { town = TOWN })
    assert.same({}, reviews())
  end)

  for type, blocks in pairs { Moved = false, Signed = true } do
    it(("is %sblocked by an archived stream with the subject's number"):format(blocks and "" or "not "), function()
      start(ORDER .. [[add(moontide.event_type "Signed" { archive = true,
        personal = { subject = "customer", stream = true, erase = { town = "" } } })]])
      append("order", 1, "Opened", {})
      append("order", 1, type, { customer = 3, town = "Whitby" })
      rig.app:append {
        { aggregate_type = "order", aggregate_id = "1", type = "stream.Closed", occurred_at = "2020-01-01T00:00:00Z" } }
      rig:run_program()
      assert.matches("archived 1 stream", rig.app:ok("archive", "--closed-before", "1ms", "--to", "orders"))
      assert.same({ blocks, not blocks },
        { rig.host:forget("1", { dry_run = true }).refused, rig.host:forget("3", { dry_run = true }).refused })
    end)
  end

  it("names the tables that it has not searched", function()
    start()
    assert.same({}, rig.host:forget("2").unsearched)
    rig.app.db:execute "CREATE TABLE by_hand (name VARCHAR(30))"
    assert.same({ "by_hand" }, rig.host:forget("1").unsearched)
    assert.matches("not searched; check these tables yourself:\n  by_hand\n", rig.app:ok("forget", "1"))
  end)
end)
