-- The tags, erasures, schedules, jobs, associations and sources that version 3 left behind continue. See README.md.
local json = require("moontide").json
local scenario = require "spec.compat.scenario"

local HOUR = 3600

scenario.each(function(database)
  local app

  before_each(function() app = scenario.restore(database, 3) end)
  after_each(function() app:close() end)

  local function run() app:ok("run", "--until-idle") end
  local function state(projection, key) return app:json("read", projection, key)[1].state end
  local function set_clock(hours) scenario.configure(app, hours * HOUR, "app = { fixed = true }") end
  local function reminded() return app.db:value "SELECT digits FROM reminded" end

  local function register(code, student, email)
    return app:expect(code, "decide", "register", json.encode { student = student, name = "New", email = email })
  end

  local function continue_decisions()
    for _, email in ipairs { "ada@example.com", "alan@example.com" } do
      local rejected = register(3, "S-4", email)
      assert.matches("the address is taken", rejected.out .. rejected.err)
    end
    register(0, "S-4", "grace@example.com") -- the erasure has freed it
    app:ok("decide", "join", '{"course":"C-1","student":"S-1"}') -- has joined already
    assert.equal(2, app:count "EVENT_STORE WHERE event_type = 'course.Joined'")
  end

  local function continue_erasure()
    local events = app:count()
    app:append { scenario.ERASED } -- a repeat, which restores nothing
    assert.equal(events, app:count())
    app:ok("forget", "--resume") -- only the stored digests still show the value in the unsent message
    assert.equal("partial", json.decode(app:ok("forget", "--export")).state)
    app.db:execute "DELETE FROM OUTBOX WHERE event_type = 'Subscribe'"
    app:ok("forget", "--resume")
    assert.equal("done", json.decode(app:ok("forget", "--export")).state)
    app:ok("forget", "student=S-1")
    assert.same({ ["S-1"] = "(erased)", ["S-2"] = "(erased)" }, state("rosters", "C-1"))
  end

  local function continue_associations()
    scenario.happen(app,
      { "parcel.Scanned", "P-3", { parcel = "P-3", n = 4 } }, -- released, so ignored
      { "parcel.Scanned", "P-1", { parcel = "P-1", n = 5 } },
      { "order.Packed", "O-2", { order = "O-2", parcel = "P-2" } }, -- two scans wait for it
      { "parcel.Scanned", "P-2", { parcel = "P-2", n = 6 } })
    run()
    assert.equal("15", app:json("sagas", "show", "shipping", "O-1").data.scans)
    assert.equal("236", app:json("sagas", "show", "shipping", "O-2").data.scans)
  end

  local function continue_source_and_joins()
    scenario.happen(app, { "ticket.Assigned", "T-1", { agent = "bob" } })
    scenario.sell(app, 5)
    run()
    assert.same({ 1, 1 }, { state("workload", "ann").tickets, state("workload", "bob").tickets })
    assert.equal(3, state("first-agents", "ann").moves)
    app.db:execute [[UPDATE shop_events SET body = '{"n":2}' WHERE seq = 2]]
    app:ok("dead-letters", "retry", "--consumer", "sales")
    run()
    assert.equal(13452, state("sales", "C-1").digits)
  end

  local function continue_jobs_and_schedules()
    assert.equal("6", reminded()) -- the request from SQL; no delayed job is due
    local key = app:ok("jobs", "--status", "failed", "--json"):match "unlucky ([%x-]+)"
    app:ok("jobs", "retry", "--all")
    scenario.remind(app, 7, '"unique":"kept"')
    scenario.remind(app, 8, '"after":"3h","unique":"replaced","replace":true')
    app:ok("emit", { stdin = '{"type":"desk.Cancel","payload":{"unique":"cancelled"}}\n' })
    run()
    assert.same({ delivery_id = key }, app:events("--topic", "event-capture", "--type", "reminder.Repaired")[1].payload)
    for _, step in ipairs { { 2.5, "61", 0 }, { 4.5, "618", 1 }, { 24.5, "61854", 1 } } do
      set_clock(step[1])
      run()
      assert.equal(step[2], reminded())
      assert.equal(step[3], app:count "OUTBOX WHERE event_type = 'Survey'")
    end
    assert.same({ count = 3 + 24, last = "2020-01-02T12:00:00.000000Z" }, state("strikes", "hourly"))
    app:ok("schedules", "resume", "nightly")
    run()
    assert.same({ count = 1, last = "2020-01-02T02:00:00.000000Z" }, state("strikes", "nightly"))
  end

  it("a database of version 3 continues", function()
    local declared = scenario.declarations(app)
    set_clock(0.5)
    continue_decisions()
    run()
    continue_erasure()
    continue_associations()
    continue_source_and_joins()
    continue_jobs_and_schedules()

    app:ok("job-requests", "delete", "--type", "reminder.Unknown")
    app:ok "status"
    assert.not_matches("derived by older code", app:ok "status")
    assert.same(declared, scenario.declarations(app))
  end)

  it("notices that a source no longer has the rows that version 3 read", function()
    app.db:execute "UPDATE shop_events SET stream = 'C-2'"
    app:moontide("run", "--until-idle")
    assert.equal("sales", app.db:value "SELECT consumer_name FROM CONSUMERS WHERE state = 'HALTED'")
  end)
end)
