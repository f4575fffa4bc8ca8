local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local erasure = require "spec.support.erasure"
local moontide = require "moontide"
local process = require "spec.support.process"

local name, holders, summary = erasure.name, erasure.holders, erasure.summary

local CHAIN = [[
add(moontide.projection "history" { source = "read-model:people", key = function() return "all" end,
  initial = function() return { names = moontide.array() } end,
  on = { ["read-model.Changed"] = function(state, event) table.insert(state.names, event.payload.name) end } })
add(moontide.listener "mirror" { start = "beginning", source = "read-model:people", on = {
  ["*"] = function(event, ctx) ctx:emit("Mirrored", { type = event.type, key = event.key }) end } })
]]

local WORK = [[
add(moontide.publisher "mail" { to = "stdout:" })
add(moontide.saga "welcome" { id = moontide.by "customer", starts = { "Named" }, deadlines = { late = function() end },
  on = {
    Named = function(saga, event, ctx)
      saga.state.greeting = "Dear " .. event.payload.name
      saga:deadline("late", "1h", { name = event.payload.name })
      ctx:publish("mail", "Welcome", { customer = saga.id, to = event.payload.name })
    end,
    ["subject.Forgotten"] = function(saga) saga:complete() end } })
add(moontide.event_type "Called" { store = "typed", recorded = true,
  fields = { customer = t.text(), numbers = t.list(t.record { phone = t.text(), tries = t.integer() }) },
  personal = { subject = "customer", erase = { ["numbers.phone"] = "" } } })
add(moontide.listener "caller" { delivery = "deferred", on = { Called = function() end } })
]]

dialect.each(function(database)
  local rig
  local function start(more, options)
    rig = erasure.start(database, more, options)
    return rig.host
  end
  after_each(function() rig:close() end)

  it("replaces only the subject's personal members, everywhere, and only once", function()
    local host = start(CHAIN)
    local line = { aggregate_id = "C-1", type = "Named", id = "e-1", metadata = '{"ip": "Ann-ip", "app":"web"}',
      payload = '{ "name":"Ann\\u00e9", "customer": "C-1", "contact": [{"phone":"Ann-phone","n":1.50}] }' }
    rig.app:append { line }
    name(rig, "C-2", "Bob")
    rig:run()
    name(rig, "C-1", "Ann Lee")
    host:emit("Named", { customer = "C-1", name = "Ann captured" })
    rig:run()
    local before = erasure.dump(rig)
    local preview = host:forget("customer=C-1", { dry_run = true })
    assert.same(before.event_store, erasure.dump(rig).event_store)
    assert.same(before.people, erasure.dump(rig).people)

    local report = host:forget "customer=C-1"
    assert.same({ "events event-capture 1", "events event-store 2", "read-models history 1", "read-models people 1",
      "topics read-model:people 2" }, summary(report.erased))
    assert.same(report.erased, preview.erased)
    assert.is_true(report.complete)
    assert.same({}, holders(rig, "Ann"))
    assert.same({ name = "(erased)", changes = 2 }, host:read("people", "C-1"))
    assert.same({ "(erased)", "Bob", "(erased)" }, host:read("history", "all").names)
    assert.same({
      { payload = '{ "name":"(erased)", "customer": "C-1", "contact": [{"phone":null,"n":1.50}] }',
        metadata = '{"ip": null, "app":"web"}' },
    }, host:query "SELECT payload, metadata FROM EVENT_STORE WHERE global_position = 1")

    rig:run()
    for _, event in ipairs(host:emitted "Mirrored") do assert.equal("read-model.Changed", event.payload.type) end
    assert.is_false(host:call("projections.diff", { projection = "people" }).differs)
    assert.is_false(host:call("projections.diff", { projection = "history" }).differs)

    before = erasure.dump(rig)
    assert.same({}, host:forget("C-1").erased)
    rig.app:append { line }
    assert.same(before, erasure.dump(rig))
  end)

  it("reports unfinished work, leaves it unchanged, and erases it once it has ended", function()
    local host = start(WORK)
    local call = { customer = "C-1", numbers = { { phone = "Ann-phone", tries = 2 } } }
    name(rig, "C-1", 'Ann "Lée"')
    rig:run()
    host:emit("Called", call, { id = "00000000-0000-7000-8000-000000000001" })

    local report = host:forget "C-1"
    assert.same({ "deadlines welcome 1", "jobs caller 1", "outbox mail 1", "sagas welcome 1", "typed-events Called 1" },
      summary(report.remaining))
    assert.same({ "saga welcome -" }, summary(report.notified))
    assert.same({ "outbox", "saga_deadlines", "saga_instances", "typed_called_numbers" }, holders(rig, "Ann"))
    assert.same(report.remaining, host:forget("C-1").remaining)

    rig:run()
    rig:relay()
    report = host:forget "C-1"
    assert.same({ "outbox mail 1", "sagas welcome 1", "typed-events Called 1" }, summary(report.erased))
    assert.same({ { "outbox mail 1" }, true }, { summary(report.remaining), report.remaining[1].advisory })
    assert.equal("done", rig:value "SELECT state AS value FROM MOONTIDE_ERASURES")
    host:emit("Called", call, { id = "00000000-0000-7000-8000-000000000001" })
    assert.same({}, holders(rig, "Ann"))
    assert.same({ { phone = "", tries = 2 } }, host:call("jobs.events", { type = "Called" }).events[1].payload.numbers)
  end)

  it("rewrites tombstones, undelivered messages, snapshots and rejections #slow", function()
    local host = start(CHAIN .. [[
      add(moontide.projection "picky" { on_error = "dead_letter", on = { Named = function(state, event)
        assert(event.payload.name ~= "Ann Two", event.payload.name:upper())
        state.name = event.payload.name
      end } })
      add(moontide.aggregate "account" { snapshot = { every = 1 },
        apply = { Named = function(state, event) state.name = event.payload.name end },
        commands = {
          name = function(_, args) return moontide.event("Named", args) end,
          ask = function(state) return moontide.reject("taken by " .. state.name, { name = state.name }) end } })
    ]])
    local ask = { id = "00000000-0000-7000-8000-000000000002" }
    for _, text in ipairs { "Ann One", "Ann Two" } do
      host:command("account", "C-1", "name", { customer = "C-1", name = text })
    end
    host:command("account", "C-1", "ask", {}, ask)
    rig:append("C-1", "Left")
    rig:run()
    assert.same({ "aggregate_snapshots", "command_results", "consumer_undelivered_messages", "event_store", "picky",
      "read_model_capture_records" }, holders(rig, "Ann"))

    assert.is_true(host:forget("C-1").complete)
    assert.same({}, holders(rig, "Ann"))
    assert.same({}, holders(rig, "ANN"))
    assert.is_nil(host:read("people", "C-1"))
    assert.equal(3, rig.app:count "COMMAND_RESULTS")
    assert.equal("(erased)", host:dead_letters()[1].message.payload.name)
    host:retry { all = true }
    rig:run()
    assert.same({}, host:dead_letters())
  end)

  it("refuses, and changes nothing, if a projection cannot rebuild a key #slow", function()
    local host = start [[
      add(moontide.projection "by-name" { key = function(event) return event.payload.name:lower() end,
        on = { Named = function() end } })
      add(moontide.projection "strict" { on = { Named = function(state, event)
        state.first = assert(event.payload.name:match "^%a+", "no first name") end } })
      add(moontide.projection "single" { fields = { name = t.text { unique = true } },
        on = { Named = function(state, event)
          state.name = event.payload.name == "Zed" and "(erased)" or event.payload.name end } })
    ]]
    name(rig, "C-1", "Ann")
    name(rig, "C-2", "Zed")
    rig:run()
    local before = erasure.dump(rig)
    local result = rig.app:expect(3, "forget", "C-1")
    assert.matches("'by%-name': its key function uses an erased member", result.out)
    assert.matches("'strict': its handler fails on the replacements, at position 1 .*no first name", result.out)
    assert.matches("'single': a replacement is not unique", result.out)
    assert.not_matches("C%-1", result.out .. result.err)
    for _, table_name in ipairs { "event_store", "people", "moontide_erasures", "moontide_erased_events" } do
      assert.equal(before[table_name], erasure.dump(rig)[table_name])
    end
    rig.app:expect(1, "forget", "C-1", "--force")
    assert.same({ "single", "strict" }, holders(rig, "Ann"))
    assert.equal("(erased)", host:read("people", "C-1").name)
  end)

  it("sends subject.Forgotten only to handlers that name it #slow", function()
    local host = start [[
      local function count(state) state.count = (state.count or 0) + 1 end
      add(moontide.projection "any" { on = { ["*"] = count } })
      add(moontide.projection "any-keyed" { key = moontide.by "shop", on = { ["*"] = count } })
      add(moontide.listener "any-listener" { start = "beginning",
        on = { ["*"] = function(event, ctx) ctx:emit("Seen", { event.type }) end } })
      add(moontide.projection "filtered" { aggregates = { "spec.thing" }, on = { ["subject.Forgotten"] = count } })
      add(moontide.projection "captured" { source = "event-capture", key = moontide.by "customer",
        on = { ["subject.Forgotten"] = function(_, event) return event.payload end } })
    ]]
    rig:append("C-1", "Named", { customer = "C-1", name = "Ann", shop = "S" })
    rig:run()
    assert.is_true(host:forget("C-1").complete)
    host:run()
    assert.same({ count = 1 }, host:read("any", "C-1"))
    assert.same({ count = 1 }, host:read("any-keyed", "S"))
    assert.equal(1, #host:emitted "Seen")
    assert.same({ count = 1 }, host:read("filtered", "C-1"))
    assert.same({ subject = "C-1", tag = "customer", customer = "C-1" }, host:read("captured", "C-1"))
  end)

  it("applies a skipped message as little as the projection did #slow", function()
    local host = start [[
      add(moontide.projection "skipping" { on_error = "skip", on = {
        Named = function(state, event) state.name = event.payload.name end,
        Broken = function(state) state.broken = true; error "no" end } })
    ]]
    name(rig, "C-1", "Ann")
    rig:append("C-1", "Broken")
    rig:run()
    host:forget "C-1"
    assert.same({ name = "(erased)" }, host:read("skipping", "C-1"))
  end)

  it("reports refused messages, requests and associations, and drops kept tables #slow", function()
    local host = start [[
      add(moontide.inbox "replies" { from = "redis:replies", map = function(message) error(message.payload.name) end })
      add(moontide.saga "finder" { id = moontide.by "customer", starts = { "Named" },
        associations = { name = { events = { "Found" }, value = function(event) return event.payload.name end } },
        on = { Named = function(saga, event) saga:associate("name", event.payload.name) end, Found = function() end } })
    ]]
    name(rig, "C-1", "Ann Lée")
    host:deliver("replies", { id = "m-1", type = "Reply", body = '{"name":"Ann L\\u00e9e"}' })
    rig.app.db:execute [[INSERT INTO MOONTIDE_JOB_REQUESTS (id, requested_at, event_type, payload)
      VALUES ('00000000-0000-7000-8000-000000000003', (SELECT max(occurred_at) FROM EVENT_STORE),
        'Call', '["Ann Lée"]')]]
    rig:run()
    host:rebuild("people", { side_by_side = true })
    assert.error_matches(function() host:forget "C-1" end, "side%-by%-side rebuild is running")
    process.wait_until(function()
      rig:run()
      return rig:value "SELECT phase AS value FROM MOONTIDE_REBUILDS" == "KEPT"
    end, 30, "the switch")
    local report = host:forget "C-1"
    assert.same({ "associations finder 1", "inbox-letters replies 1", "job-requests Call 1", "sagas finder 1" },
      summary(report.remaining))
    assert.same({ "inbox-letters replies 1" }, { summary(report.erased)[2] })
    assert.same(report.remaining, host:forget("C-1").remaining)
    assert.equal(0, rig:value "SELECT count(*) AS value FROM MOONTIDE_REBUILDS")
  end)

  it("finds the same copies when the subject has many values #slow", function()
    local host = start(WORK)
    for i = 1, 20 do name(rig, "C-1", "Ann number " .. i) end
    name(rig, "C-2", "Bob")
    rig:run()
    rig.app.db:execute [[UPDATE SAGA_INSTANCES SET state_json = '{"friend":"Ann number 20"}' WHERE saga_id = 'C-2']]
    name(rig, "C-3", "Cleo")
    rig:run()
    local report = host:forget("C-1", { dry_run = true })
    assert.same({ "deadlines welcome 1", "outbox mail 20", "sagas welcome 1" }, summary(report.remaining))
    assert.same({ "members Named -", "sagas welcome 1" }, summary(report.warnings))
  end)

  it("allows a rollback to a table that was set aside after the erasure #slow", function()
    local host = start(WORK)
    local function switch(forgets)
      host:rebuild("people", { side_by_side = true, restart = true })
      if forgets then host:forget("C-1", { force = true }) end
      process.wait_until(function()
        rig:run()
        return rig:value "SELECT phase AS value FROM MOONTIDE_REBUILDS" == "KEPT"
      end, 30, "the switch")
    end
    name(rig, "C-1", "Ann Lee")
    rig:run()
    switch(true)
    rig.app.db:execute "UPDATE MOONTIDE_ERASURES SET erased_at = '2001-01-01 00:00:00'" -- clocks do not matter
    assert.error_matches(function() host:rebuild("people", { rollback = true }) end, "was forgotten during or after")
    switch()
    assert.equal("partial", rig:value "SELECT state AS value FROM MOONTIDE_ERASURES")
    host:rebuild("people", { rollback = true })
    assert.equal("BUILDING", rig:value "SELECT phase AS value FROM MOONTIDE_REBUILDS")
  end)

  it("reports a previous version although the current one reads no personal event #slow", function()
    local host = start [[add(moontide.projection "shops" { on = { Opened = function() end } })]]
    name(rig, "C-1", "Ann")
    rig:run()
    host:rebuild("shops", { side_by_side = true })
    assert.same({ "kept-tables shops -" }, summary(host:forget("C-1").remaining))
  end)

  it("updates readers that use first events and retracted states #slow", function()
    local host = start [[
      add(moontide.projection "shops" { key = moontide.by_first "shop",
        on = { Named = function(state, event) state[event.key] = event.payload.name end } })
      add(moontide.projection "former" { source = "read-model:people",
        key = function(event) return event.payload.changes end,
        on = { ["read-model.Changed"] = function(state, event) state.now = event.payload.name end,
          ["read-model.Retracted"] = function(state, event) state.was = event.payload.name end } })
    ]]
    rig:append("C-1", "Opened", { shop = "S" })
    for _, text in ipairs { "Ann One", "Ann Two" } do
      name(rig, "C-1", text)
      rig:run()
    end
    host:forget "C-1"
    assert.same({}, holders(rig, "Ann"))
    assert.same({ ["C-1"] = "(erased)" }, host:read("shops", "S"))
    assert.same({ now = "(erased)", was = "(erased)" }, host:read("former", "1"))
  end)

  it("finds a handler that will fail on events that it has not applied yet #slow", function()
    local host = start [[add(moontide.projection "strict" { on = {
      Named = function(state, event) state.first = assert(event.payload.name:match "^%a+") end } })]]
    rig:run()
    name(rig, "C-1", "Ann")
    assert.same({ "read-models strict -" }, summary(host:forget("C-1", { dry_run = true }).obstacles))
  end)

  it("still refuses a changed event that was not erased #slow", function()
    start()
    rig.app:append { { id = "e-1", payload = "1" } }
    assert.matches("with a different payload", rig.app:refuses({ { id = "e-1", payload = "2" } }, 3))
  end)

  it("treats later events as new data #slow", function()
    local host = start(WORK)
    name(rig, "C-1", "Ann")
    rig:run()
    host:forget "C-1"
    name(rig, "C-1", "Berta")
    rig:run()
    rig.app:ok("forget", "--resume")
    assert.equal("Berta", host:read("people", "C-1").name)
    host:forget "C-1"
    assert.equal("(erased)", host:read("people", "C-1").name)
    assert.equal(2, #rig.app:events("--type", "subject.Forgotten"))
  end)

  it("uses the own tables of aggregates and sagas #slow", function()
    local host = start(WORK, { schema = { aggregates = { ["spec.thing"] = { events = "things" } },
      sagas = { welcome = "welcomes" } } })
    name(rig, "C-1", "Ann")
    rig:run()
    host:forget "C-1"
    rig:run()
    rig:relay()
    assert.same({ "outbox mail 1", "sagas welcome 1" }, summary(host:forget("C-1").erased))
    assert.same({}, holders(rig, "Ann"))
    assert.equal(1, rig.app:count "welcomes")
    assert.equal(moontide.json.decode(rig:value "SELECT payload AS value FROM things").name, "(erased)")
  end)
end)

it("leaves the type subject.Forgotten to an application without personal members", function()
  local app = application.new { database = dialect.sqlite(), handlers = { ["cards.lua"] = [[
    return require("moontide").projection "cards" {
      on = { ["*"] = function(state, event) state.type = event.type end } }
  ]] } }
  finally(function() app:close() end)
  app:append { { type = "subject.Forgotten" } }
  app:ok("run", "--until-idle")
  assert.equal('{"type":"subject.Forgotten"}', app.db:value "SELECT state FROM cards")
end)
