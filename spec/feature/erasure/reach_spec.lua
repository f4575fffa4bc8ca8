local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local erasure = require "spec.support.erasure"
local process = require "spec.support.process"

local name, holders, summary = erasure.name, erasure.holders, erasure.summary

local ID = "00000000-0000-7000-8000-000000000001"

local function script(more)
  return 'local moontide = require "moontide"\nlocal t = moontide.types\n' .. erasure.PEOPLE .. more .. "\nreturn all"
end

local function named(customer, text)
  return { aggregate_id = customer, type = "Named",
    payload = ('{"customer":"%s","name":"%s","shop":"S"}'):format(customer, text) }
end

dialect.each(function(database)
  local rig
  after_each(function() rig:close() end)

  it("reports the sagas, messages and jobs that stem from the subject's events, whatever they hold #slow", function()
    rig = erasure.start(database, [[
      add(moontide.publisher "mail" { to = "stdout:" })
      add(moontide.event_type "Called" { store = "typed", fields = { customer = t.text(), name = t.text() },
        personal = { subject = "customer", erase = { name = "" } } })
      add(moontide.listener "caller" { delivery = "deferred", retry = { attempts = 1 },
        on = { Called = function(event) error(event.payload.name:upper()) end } })
      add(moontide.listener "mirror" { start = "beginning", source = "read-model:people", on = {
        ["read-model.Changed"] = function(event, ctx)
          ctx:publish("mail", "Copy", { event.payload.name:upper() })
        end } })
      add(moontide.saga "order" { id = moontide.by "order", starts = { "Named" }, deadlines = { late = function() end },
        on = { Named = function(saga, event, ctx)
          saga.state.label = event.payload.name:upper()
          saga:deadline("late", "1h", saga.state)
          ctx:publish("mail", "Later", saga.state, { after = "1h" })
          ctx:emit("Called", { customer = event.payload.customer, name = event.payload.name })
        end } })
      add(moontide.saga "by-name" { id = function(event) return event.payload.name:upper() end, starts = { "Named" },
        on = { Named = function() end } })
      add(moontide.saga "parcel" { id = moontide.by "parcel", starts = { "Packed" },
        associations = { order = { events = { "Named" }, value = moontide.by "order", unknown = "ignore" } },
        on = { Packed = function(saga, event) saga:associate("order", event.payload.order) end,
          Named = function(saga, event) saga.state.label = event.payload.name:upper() end } })
    ]])
    rig:append("P-1", "Packed", { parcel = "P-1", order = "O-1" })
    rig:append("C-1", "Named", { customer = "C-1", name = "Ann", order = "O-1" })
    rig:append("C-2", "Named", { customer = "C-2", name = "Bob", order = "O-2" })
    rig.host:run { failures = true }

    local report = rig.host:forget "C-1"
    local tables, ids = {}, {}
    for _, entry in ipairs(report.remaining) do
      assert.equal(1, entry.count)
      tables[entry.table:lower()], ids[entry.place .. " " .. entry.name] = true, entry.ids[1]
    end
    assert.same({ "moontide_jobs", "moontide_outbox_delays", "outbox", "saga_deadlines", "saga_instances" },
      holders(rig, "ANN"))
    for _, holder in ipairs(holders(rig, "ANN")) do assert.is_true(tables[holder], holder) end
    assert.equal("O-1", ids["sagas order"])
    assert.equal("P-1", ids["sagas parcel"])
    assert.matches("^%x+%-%x+%-", ids["sagas by-name"])
    assert.is_false(report.complete)
  end)

  it("redacts the details of a finished job, and the stack traces of failures", function()
    rig = erasure.start(database, [[
      add(moontide.event_type "Called" { store = "typed", fields = { customer = t.text(), name = t.text() },
        personal = { subject = "customer", erase = { name = "" } } })
      add(moontide.listener "caller" { delivery = "deferred", on = { Called = function() end } })
      add(moontide.listener "strict" { start = "beginning", retry = { attempts = 1 },
        on = { Named = function() error "refused" end } })
    ]])
    erasure.name(rig, "C-1", "Ann Lee")
    rig.host:emit("Called", { customer = "C-1", name = "Ann Lee" })
    rig.host:run { failures = true }
    rig:query [[UPDATE MOONTIDE_JOBS SET unique_text = 'call Ann Lee', gave_up = 'no Ann Lee',
      errors = '{"error":"no Ann Lee"}', stack_trace = 'in function Ann Lee']]
    rig:query "UPDATE CONSUMER_UNDELIVERED_MESSAGES SET stack_trace = 'in function Ann Lee'"
    rig:query [[INSERT INTO MOONTIDE_INBOX_LETTERS (id, arrival, inbox_name, reason, body_size, received_at,
      stack_trace)
      SELECT id, id, 'replies', 'refused', 0, created_at, stack_trace FROM MOONTIDE_JOBS]]
    assert.is_false(rig.host:forget("C-1").partial)
    assert.same({}, holders(rig, "Ann"))
  end)

  it("gives subject.Forgotten a key if it lacks the member of moontide.by #slow", function()
    rig = erasure.start(database, [[
      local function told(event, ctx) ctx:emit("Told", { key = ctx.key }) end
      add(moontide.listener "by" { start = "beginning", key = moontide.by "shop",
        on = { ["subject.Forgotten"] = told } })
      add(moontide.listener "first" { start = "beginning", key = moontide.by_first "shop",
        on = { ["subject.Forgotten"] = told } })
      add(moontide.projection "shops" { key = moontide.by "shop", on = { ["subject.Forgotten"] = function() end } })
    ]])
    name(rig, "C-1", "Ann")
    rig.host:forget "C-1"
    rig:run()
    assert.equal(2, #rig.host:emitted "Told")
    for _, event in ipairs(rig.host:emitted "Told") do assert.same({ key = "C-1" }, event.payload) end
    assert.equal(0, rig.app:count "shops")
    assert.same({}, rig.host:dead_letters())
  end)

  it("keeps the read model of a lagging reader whose message was compacted #slow", function()
    rig = erasure.start(database, [[add(moontide.projection "mirror" { source = "read-model:people", topic = true,
      on = { ["read-model.Changed"] = function(_, event) return { name = event.payload.name } end } })]])
    name(rig, "C-1", "Ann")
    rig:run()
    rig.host:pause "mirror"
    name(rig, "C-1", "Ann Lee")
    rig:run()
    rig.app.db:execute "DELETE FROM READ_MODEL_CAPTURE_RECORDS WHERE topic_position = 1 AND topic = 'people'"
    rig.host:forget "C-1"
    assert.same({ name = "(erased)" }, rig.host:read("mirror", "C-1"))
    assert.same({}, rig.host:query "SELECT id FROM READ_MODEL_CAPTURE_RECORDS WHERE deleted")
    assert.same({}, holders(rig, "Ann"))
  end)

  it("finds typed events by a subject of any type #slow", function()
    rig = erasure.start(database, [[
      for kind, field in pairs { uuid = t.uuid(), integer = t.integer(), date = t.date() } do
        add(moontide.event_type(kind) { store = "typed", recorded = true,
          fields = { customer = field, name = t.text() }, personal = { subject = "customer", erase = { name = "" } } })
      end
    ]])
    for kind, subject in pairs { uuid = ID, integer = 7, date = "2020-01-02" } do
      rig.host:emit(kind, { customer = subject, name = "Ann" })
      assert.same({ ("typed-events %s 1"):format(kind) }, summary(rig.host:forget(tostring(subject)).erased))
    end
    assert.same({}, holders(rig, "Ann"))
  end)

  it("finds typed events by any spelling of their subject", function()
    rig = erasure.start(database, [[
      for kind, field in pairs { timestamp = t.timestamp(), time = t.time(), decimal = t.decimal(6, 2) } do
        add(moontide.event_type(kind) { store = "typed", recorded = true,
          fields = { customer = field, name = t.text() }, personal = { subject = "customer", erase = { name = "" } } })
      end
    ]])
    for kind, spellings in pairs { timestamp = { "2030-03-01T10:00:00+01:00", "2030-03-01T09:00:00.0Z" },
      time = { "09:00:00.50", "09:00:00.500" }, decimal = { "1.5", "01.500" } } do
      rig.host:emit(kind, { customer = spellings[1], name = "Ann" })
      assert.same({ ("typed-events %s 1"):format(kind) }, summary(rig.host:forget(spellings[2]).erased))
    end
    assert.same({}, holders(rig, "Ann"))
  end)
end)

dialect.each(function(database)
  local app
  after_each(function() app:close() end)

  local LABELS = [[add(moontide.sql_projection "labels" { tables = "labels.sql", key = moontide.by "shop",
    reset = function(ctx) ctx:execute "DELETE FROM labels" end, on = { %s
    Named = function(event, ctx)
      ctx:upsert("labels", { id = event.payload.customer }, { name = event.payload.name })
    end } })]]
  local HANDLER = [[["subject.Forgotten"] = function(event, ctx)
    ctx:execute("DELETE FROM labels WHERE id = ?", event.payload.subject) end,]]

  local function force()
    app = application.new { database = database, handlers = { ["spec.lua"] = script(LABELS:format "") } }
    app:write("labels.sql", "CREATE TABLE IF NOT EXISTS labels (id VARCHAR(9) PRIMARY KEY, name VARCHAR(20));")
    app:append { named("C-1", "Ann") }
    app:ok("run", "--until-idle")
    assert.matches("'labels': it has no handler for subject.Forgotten", app:expect(3, "forget", "C-1").out)
    assert.equal("Ann", app:events()[1].payload.name)
    assert.matches("'labels' in labels", app:expect(1, "forget", "C-1", "--force").out)
    app:ok("run", "--until-idle")
    app:expect(1, "forget", "--resume")
  end

  it("fails for a SQL projection without a handler for subject.Forgotten, until it is rebuilt #slow", function()
    force()
    app:ok("rebuild", "labels")
    app:ok("run", "--until-idle")
    assert.equal("(erased)", app.db:value "SELECT name FROM labels")
    assert.is_true(app:json("forget", "--resume").complete)
    assert.is_true(app:json("forget", "C-1").complete)
  end)

  it("is refused while a SQL projection is rebuilt side by side, and then drops its kept tables #slow", function()
    app = application.new { database = database, handlers = { ["spec.lua"] = script(LABELS:format(HANDLER)) } }
    app:write("labels.sql", "CREATE TABLE IF NOT EXISTS labels (id VARCHAR(9) PRIMARY KEY, name VARCHAR(20));")
    app:append { named("C-1", "Ann") }
    app:ok("run", "--until-idle")
    app:ok("rebuild", "labels", "--side-by-side")
    assert.matches("'labels': a side%-by%-side rebuild is running", app:expect(3, "forget", "C-1").out)
    process.wait_until(function()
      app:ok("run", "--until-idle")
      return app.db:value "SELECT phase FROM MOONTIDE_REBUILDS" == "KEPT"
    end, 60, "the tables are switched")
    assert.not_matches("kept%-tables", app:ok("forget", "C-1"))
    assert.equal(0, app:count "MOONTIDE_REBUILDS")
  end)

  it("erases the rows that a forced rollback has restored #slow", function()
    app = application.new { database = database, handlers = { ["spec.lua"] = script "" } }
    local function switch(...)
      app:ok("rebuild", "people", ...)
      if ... == "--side-by-side" then app:moontide("forget", "C-1", "--force") end
      process.wait_until(function()
        app:ok("run", "--until-idle")
        return app.db:value "SELECT phase FROM MOONTIDE_REBUILDS" == "KEPT"
      end, 60, "the tables are switched")
    end
    app:append { named("C-1", "Ann") }
    app:ok("run", "--until-idle")
    switch "--side-by-side"
    switch("--rollback", "--force")
    app:ok("rebuild", "people", "--finish")
    assert.is_true(app:json("forget", "--resume").complete)
    assert.equal("(erased)", app.db:value "SELECT name FROM people")
  end)

  it("sends subject.Forgotten again to a handler that was added later #slow", function()
    force()
    app:write("handlers/spec.lua", script(LABELS:format(HANDLER)))
    assert.matches("nothing was written.*plan/declaration", app:fails(3, "forget", "C-1"))
    -- The rebuild of another projection deploys the scripts, and leaves this one to halt.
    app:ok("rebuild", "people")
    assert.matches("hosts may lack its handler", app:expect(3, "forget", "C-1").out)
    app:expect(1, "run", "--until-idle")
    app:ok("resume", "labels", "--accept")
    assert.matches("it missed subject.Forgotten", app:expect(1, "forget", "--resume").out)
    for _ = 1, 2 do assert.same({ "sql-projections labels -" }, summary(app:json("forget", "C-1").remaining)) end
    app:ok("run", "--until-idle")
    assert.is_true(app:json("forget", "--resume").complete)
    assert.equal(0, app:count "labels")
    assert.equal(2, #app:events("--type", "subject.Forgotten"))
  end)
end)

dialect.servers(function(database)
  local app
  after_each(function() app:close() end)

  local function append(event_type, payload)
    return pcall(app.db.execute, app.db, database.sql_dialect == "postgres"
      and ("SELECT moontide_append(NULL::event_store, 'a', 'C-1', 'none', ARRAY['%s'], ARRAY['%s']::json[], "
        .. "ids => ARRAY['%s']::uuid[])"):format(event_type, payload, ID)
      or ([[CALL moontide_append('a', 'C-1', 'none', '[{"type": "%s", "payload": %s, "id": "%s"}]')]])
        :format(event_type, payload, ID))
  end

  it("moontide_append takes the original of an erased event as a repeat #slow", function()
    local original = named("C-1", "Ann").payload
    app = application.new { database = database, handlers = { ["spec.lua"] = script "" } }
    app:ok("run", "--until-idle")
    assert(append("Named", original))
    assert.is_false((append("Named", named("C-1", "Bob").payload)))
    app:ok("forget", "C-1")
    assert(append("Named", original))
    assert.is_false((append("Other", original)))
    local events = app:events("--type", "Named")
    assert.same({ 1, "(erased)" }, { #events, events[1].payload.name })
  end)
end)

dialect.only("postgres", function(database)
  local app
  after_each(function() app:close() end)

  it("uses indexes on the captured types and on the subject of a typed event #slow", function()
    app = application.new { database = database, handlers = { ["spec.lua"] = script [[
      add(moontide.event_type "Called" { store = "typed", recorded = true,
        fields = { customer = t.integer(), name = t.text() },
        personal = { subject = "customer", erase = { name = "" } } })
    ]] } }
    local lines = {}
    for i = 1, 3000 do
      lines[i] = ('{"type":"Called","payload":{"customer":%d,"name":"Ann"}}\n{"type":"Other","payload":{}}\n'):format(i)
    end
    app:write("events.ndjson", table.concat(lines))
    app:ok("emit", "events.ndjson")
    app:ok("forget", "0")
    app.db:execute "ANALYZE"
    local function rows_read()
      process.wait_until(function()
        return app.db:value [[SELECT count(*) FROM pg_stat_activity
          WHERE datname = current_database() AND application_name LIKE 'moontide%']] == "0"
      end, 30, "the sessions have reported their statistics")
      return tonumber(app.db:value [[SELECT sum(seq_tup_read + idx_tup_fetch) FROM pg_stat_user_tables
        WHERE schemaname = current_schema() AND relname IN ('typed_called', 'event_capture_records')]])
    end
    local before = rows_read()
    assert.equal(1, app:json("forget", "7").events)
    local cost = rows_read() - before
    assert.is_true(cost > 0 and cost < 6300, cost .. " rows") -- only the final search reads all 6,000
  end)
end)
