-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local erasure = require "spec.support.erasure"
local http = require "spec.support.http"
local process = require "spec.support.process"

local HEAD = 'local moontide = require "moontide"\nlocal t = moontide.types\n'

local function named(customer, name)
  return { aggregate_id = customer, type = "Named", payload = ('{"customer":"%s","name":"%s"}'):format(customer, name) }
end

local function new_app(database, more, config)
  return application.new { database = database, config = config,
    handlers = { ["spec.lua"] = HEAD .. erasure.PEOPLE .. (more or "") .. "\nreturn all" } }
end

local function count_marked(app, table_name, column)
  return tonumber(app.db:value(("SELECT count(*) FROM %s WHERE concat(%s, '') LIKE '%%Ann%%'"):format(
    table_name, column)))
end

describe("moontide forget", function()
  local app
  after_each(function() app:close() end)

  it("exports its requests, and applies them to a restored database #slow", function()
    app = new_app(dialect.sqlite())
    app:append { named("C-1", "Ann"), named("C-2", "Bob") }
    app:ok("run", "--until-idle")
    app.db:execute(("VACUUM INTO '%s'"):format(app:file "backup.db"))
    assert.matches("read%-models 'people', 1 row in people", app:ok("forget", "customer=C-1"))
    app:write("requests.ndjson", app:ok("forget", "--export"))
    local restored = "--database=sqlite:" .. app:file "backup.db"

    app:write("damaged.ndjson", app:read "requests.ndjson" .. '{"subject":"customer=C-2"}\n')
    assert.matches("damaged.ndjson:2: .*nothing was erased",
      app:fails(1, "forget", "--apply", "damaged.ndjson", restored))
    assert.equal("Ann", app:events(restored)[1].payload.name)
    app:ok("forget", "--apply", "requests.ndjson", restored)
    app:append({ named("C-1", "Berta") }, restored)
    app:ok("forget", "--apply", "requests.ndjson", restored)
    local events = app:events("--type", "Named", restored)
    assert.same({ "(erased)", "Bob", "Berta" },
      { events[1].payload.name, events[2].payload.name, events[3].payload.name })
  end)

  it("needs the tag if subjects have several #slow", function()
    app = new_app(dialect.sqlite(),
      'add(moontide.event_type "Hired" { personal = { subject = "clerk", erase = { a = 0 } } })')
    app:append { named("7", "Ann") }
    assert.matches("clerk=VALUE or customer=VALUE", app:fails(64, "forget", "7"))
    assert.equal(0, app:json("forget", "clerk=7").events)
    assert.equal(1, app:json("forget", "customer=7").events)
  end)

  it("needs its own scope and a confirmation over HTTP, and logs no subject", function()
    app = new_app(dialect.sqlite(), nil, [[log = { level = "debug" }, admin = { tokens = {
      operator = { token = "operator-token-0123", scopes = { "read", "write", "operate" } },
      officer = { token = "officer-token-01234", scopes = { "forget" } } } }]])
    app:append { named("C-4711", "Ann") }
    local api = http.serve(app)
    local confirmed = { subject = "C-4711", confirm = "C-4711" }
    api.token = "operator-token-0123"
    assert.equal(403, api:post("/v1/subjects/forget", confirmed).code)
    api.token = "officer-token-01234"
    assert.equal(400, api:post("/v1/subjects/forget", { subject = "C-4711" }).code)
    assert.equal(400, api:post("/v1/subjects/forget", { subject = "C-4711", confirm = "C-4712" }).code)
    assert.equal(400, api:post("/v1/subjects/forget?subject=C-4711&confirm=C-4711", {}).code)
    assert.equal(1, api:post("/v1/subjects/forget", { subject = "C-4711", dry_run = true }).json.events)
    assert.equal("Ann", app:events()[1].payload.name)
    assert.is_true(api:post("/v1/subjects/forget", confirmed).json.complete)
    assert.equal("(erased)", app:events()[1].payload.name)
    api:logged "POST /v1/subjects/forget returned 200"
    api:stop()
    assert.not_matches("C%-4711", api.host:err())
  end)
end)

dialect.servers(function(database)
  local app
  after_each(function() app:close() end)

  it("waits for a command that has loaded the old events #slow", function()
    local id = "00000000-0000-7000-8000-000000000001"
    app = new_app(database, [[add(moontide.aggregate "spec.thing" { snapshot = { every = 1 },
      apply = { Named = function(state, event) state.name = event.payload.name end },
      commands = { echo = function(state)
        return moontide.event("Named", { customer = "C-1", name = state.name }) end } })]])
    app:append { named("C-1", "Ann Lee") }
    app:ok("run", "--until-idle")
    local held = app.db:hold(database.name == "mysql" and "BEGIN; SELECT * FROM EVENT_STORE_GLOBAL_POSITION FOR UPDATE;"
      or ("BEGIN; INSERT INTO COMMAND_RESULTS VALUES ('%s', '', '', '', '{}', now());"):format(id))
    local command = app:start("command", "spec.thing", "C-1", "echo", "--id", id)
    process.wait_until(held.blocks, 30, "the command waits")
    local forget = app:start("forget", "C-1")
    process.wait_until(function() return app:count "MOONTIDE_ERASURES" == 1 end, 30, "the request is recorded")
    process.pause(300) -- without the gate, the erasure would end now
    held.release()
    assert.equal(0, command:wait(60).code)
    assert.equal(0, forget:wait(60).code)
    assert.equal(2, #app:events("--type", "Named"))
    assert.equal(0, count_marked(app, "EVENT_STORE", "payload"))
    assert.equal(0, count_marked(app, "AGGREGATE_SNAPSHOTS", "payload"))
  end)
end)

dialect.only("postgres", function(database)
  local app
  after_each(function() app:close() end)

  local function waiting()
    return tonumber(app.db:value [[SELECT count(*) FROM pg_stat_activity
      WHERE datname = current_database() AND wait_event_type = 'Lock']])
  end

  it("fences a batch that has read the old event #slow", function()
    app = new_app(database, [[add(moontide.listener "copier" { start = "beginning",
      on = { Named = function(event, ctx) ctx:emit("Copied", event.payload) end } })]],
      'workers = 0, lease = { duration = "5m" }')
    app:append { named("C-2", "Bob") }
    app:ok("run", "--until-idle")
    app:ok("pause", "people") -- then only the listener can wait for the erasure
    app:append { named("C-3", "Cyd") }
    local host = app:start "run"
    process.wait_until(function() return app:count "EVENT_CAPTURE_RECORDS" == 2 end, 30, "the host runs")
    local held = app.db:hold "BEGIN; LOCK TABLE AGGREGATE_SNAPSHOTS;"
    -- A host that was stopped inside a transaction would block the erasure.
    process.wait_until(function()
      host:signal_all "CONT"
      host:signal_all "STOP"
      return app.db:value [[SELECT count(*) FROM pg_stat_activity
        WHERE datname = current_database() AND application_name LIKE 'moontide%' AND state <> 'idle']] == "0"
    end, 30, "the host is stopped while it is idle")
    app:append { named("C-1", "Ann Lee") }
    local forget = app:start("forget", "C-1")
    process.wait_until(held.blocks, 30, "the erasure waits")
    host:signal_all "CONT"
    process.wait_until(function() return waiting() > 1 end, 30, "the host waits for the erasure")
    held.release()
    assert.equal(0, forget:wait(60).code)
    process.wait_until(function() return app:count "EVENT_CAPTURE_RECORDS" == 3 end, 30, "the event is applied")
    assert.equal(0, count_marked(app, "EVENT_CAPTURE_RECORDS", "payload"))
    host:signal "TERM"
    local log = host:wait(60).err
    assert.matches("read again after an erasure", log)
    assert.not_matches("taken over", log)
  end)

  it("checks its privileges first, and reports the statistics that it may not refresh #slow", function()
    app = new_app(database)
    app:append { named("C-1", "Ann"), named("C-2", "Bob") }
    app:ok("run", "--until-idle")
    app.db:execute "ANALYZE people, EVENT_STORE"
    local role = "eraser_" .. app.db:value "SELECT md5(current_database() || current_schema())"
    app.db:execute((([[CREATE ROLE @ LOGIN; GRANT USAGE ON SCHEMA # TO @; GRANT ALL ON ALL TABLES IN SCHEMA # TO @;
      GRANT ALL ON ALL SEQUENCES IN SCHEMA # TO @; REVOKE UPDATE ON EVENT_STORE FROM @]]):gsub("[@#]",
      { ["@"] = role, ["#"] = app.db:value "SELECT current_schema()" })))
    finally(function() app.db:execute(("DROP OWNED BY %s; DROP ROLE %s"):format(role, role)) end)
    local url = "--database=" .. app.db.url:gsub("//[^@/]*@", "//" .. role .. "@")
    assert.matches("update.*event_store", app:fails(3, "forget", "C-1", url):lower())
    assert.equal(0, app:count "MOONTIDE_ERASURES")
    app.db:execute("GRANT UPDATE ON EVENT_STORE TO " .. role)
    local remaining = app:json("forget", "C-1", url).remaining
    assert.same({ 1, "statistics", "people" }, { #remaining, remaining[1].place, remaining[1].table })

    app:ok("rebuild", "people", "--side-by-side")
    process.wait_until(function()
      app:moontide("run", "--until-idle")
      return app.db:value "SELECT phase FROM MOONTIDE_REBUILDS" == "KEPT"
    end, 30, "the switch")
    app.db:execute((("GRANT ALL ON MOONTIDE_REBUILDS TO @; REVOKE SELECT ON MOONTIDE_ERASURES FROM @"):gsub("@", role)))
    assert.matches("moontide_erasures.*forgotten subjects",
      app:fails(3, "rebuild", "people", "--rollback", url):lower())
  end)

  it("is refused by name if it lacks a privilege on a table of an unused feature", function()
    app = new_app(database)
    app:append { named("C-1", "Ann") }
    app:ok("run", "--until-idle")
    local role = "eraser_" .. app.db:value "SELECT md5(current_database() || current_schema())"
    app.db:execute((([[CREATE ROLE @ LOGIN; GRANT USAGE ON SCHEMA # TO @; GRANT ALL ON ALL TABLES IN SCHEMA # TO @;
      GRANT ALL ON ALL SEQUENCES IN SCHEMA # TO @]]):gsub("[@#]",
      { ["@"] = role, ["#"] = app.db:value "SELECT current_schema()" })))
    finally(function() app.db:execute(("DROP OWNED BY %s; DROP ROLE %s"):format(role, role)) end)
    local url = "--database=" .. app.db.url:gsub("//[^@/]*@", "//" .. role .. "@")
    for name, right in pairs { moontide_saga_rounds = "update", moontide_schedules = "update",
      moontide_call_keys = "select", moontide_inbox = "select", moontide_job_uniques = "delete" } do
      app.db:execute(("REVOKE %s ON %s FROM %s"):format(right, name, role))
      assert.matches(("grant %s on %%S*%s "):format(right, name), app:fails(3, "forget", "C-1", url):lower())
      app.db:execute(("GRANT %s ON %s TO %s"):format(right, name, role))
    end
    assert.equal(0, app:count "MOONTIDE_ERASURES")
    app:ok("forget", "C-1", url)
  end)

  it("removes erased values from the planner's statistics, also after an interrupted run #slow", function()
    app = new_app(database)
    local function sampled(name)
      return tonumber(app.db:value(([[SELECT count(*) FROM pg_stats WHERE schemaname = current_schema()
        AND concat(most_common_vals, histogram_bounds) LIKE '%%%s%%']]):format(name))) > 0
    end
    app:append { named("C-1", "Ann"), named("C-2", "Bob"), named("C-3", "Cyd") }
    app:ok("run", "--until-idle")
    app.db:execute "ANALYZE people, EVENT_STORE"
    assert.is_true(sampled "Ann")
    assert.is_true(app:json("forget", "C-1").complete)
    assert.same({ false, true }, { sampled "Ann", sampled "Bob" })

    app.db:execute [[UPDATE people SET name = 'Ann' WHERE read_model_id = 'C-1'; ANALYZE people;
      UPDATE people SET name = '(erased)' WHERE read_model_id = 'C-1'; UPDATE MOONTIDE_ERASURES SET state = 'pending']]
    assert.is_true(sampled "Ann")
    app:ok("forget", "--resume")
    assert.is_false(sampled "Ann")
  end)

  it("searches once for all open requests, and holds no lock that blocks a writer #slow", function()
    app = new_app(database)
    local function scans()
      process.wait_until(function()
        return app.db:value [[SELECT count(*) FROM pg_stat_activity
          WHERE datname = current_database() AND application_name LIKE 'moontide%']] == "0"
      end, 30, "the sessions have reported their statistics")
      return tonumber(app.db:value [[SELECT seq_scan FROM pg_stat_user_tables
        WHERE relid = 'MOONTIDE_INBOX'::regclass]])
    end
    for i = 1, 3 do
      app:append { named("C-" .. i, "Ann " .. i), { aggregate_id = "I-" .. i, payload = ('["Ann %d"]'):format(i) } }
      app:ok("run", "--until-idle")
      app:ok("forget", "C-" .. i)
    end
    local before = scans()
    local held = app.db:hold "BEGIN; LOCK TABLE MOONTIDE_INBOX;" -- only the search reads it
    local forget = app:start("forget", "--resume")
    process.wait_until(held.blocks, 30, "the search waits")
    assert.equal("0", app.db:value [[SELECT count(*) FROM pg_locks JOIN pg_stat_activity USING (pid)
      WHERE datname = current_database() AND application_name LIKE 'moontide%'
        AND locktype <> 'virtualxid' AND mode <> 'AccessShareLock']])
    held.release()
    assert.equal(3, select(2, forget:wait(60).out:gsub("copies may remain", "")))
    assert.equal(1, scans() - before)
  end)
end)
