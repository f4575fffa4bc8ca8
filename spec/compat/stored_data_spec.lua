-- The consumers and sagas that versions 1 and 2 left behind continue. See README.md.
local scenario = require "spec.compat.scenario"

local DAY = 86400

local function describe_version(database, version)
  local app
  local slow = version > 1 and " #slow" or ""

  before_each(function() app = scenario.restore(database, version) end)
  after_each(function() app:close() end)

  -- Exits with 75 while the stored retry is not due.
  local function run() app:expect(75, "run", "--until-idle") end
  local function state(projection, key) return app:json("read", projection, key)[1].state end

  local function continue_consumers()
    app.db:execute "INSERT INTO seen VALUES ('fixed', 1)"
    app:ok("resume", "paused")
    app:ok("resume", "halted")
    app:ok("dead-letters", "retry", "--consumer", "blocked")
    app:ok("dead-letters", "retry", "--consumer", "buried")
    run()
    app:ok("command", "bank.account", "A-1", "deposit", '{"amount":3000000}', "--id", scenario.COMMAND_ID)
    app:ok("emit", { stdin = '{"type":"sample.Taken","payload":{"n":2,"unit":"g"}}\n' })
    -- Altered, to show that the snapshots of earlier releases are ignored.
    app.db:execute [[UPDATE meter_snapshots SET payload = '{"total":1025}']]
    app:ok("command", "meter", "M-1", "read", '{"n":15}')
    run()
    assert.equal('{"before":39,"n":15}', app.db:value "SELECT payload FROM meter_events WHERE sequence_no = 3")
    assert.equal(2000005, state("mirror", "A-1").balance)
    assert.equal("4000005", app.db:value "SELECT cents FROM daily_turnover")
    assert.equal(42, state("samples", "g").total)
    assert.equal(54, state("groups", "all").total)
    assert.equal(54, state("paused", "M-1").total)
    assert.equal(1, app:count "EVENT_CAPTURE_RECORDS WHERE event_type = 'watch.LargeWithdrawal'")
  end

  local function continue_sagas()
    scenario.reply(app, "O-2", "stock.Reserved", "shipment.Accepted")
    scenario.reply(app, "O-3", "payment.Voided")
    run()
    assert.equal("completed", state("order-status", "O-2").status)
    assert.equal("cancelled", state("order-status", "O-3").status)
    assert.equal(9 + 2, app:count "OUTBOX WHERE event_type NOT LIKE 'note.%'")
  end

  it("continues", function()
    local declared = scenario.declarations(app)
    scenario.configure(app, 60)
    continue_consumers()
    continue_sagas()

    scenario.configure(app, 8 * DAY) -- the stored retry and deadline are due
    app:ok("run", "--until-idle")
    assert.equal(1, app:count "OUTBOX WHERE event_type = 'parcel.Trace' AND ordering_key = 'O-1'")
    assert.equal("blocked|12131415\nburied|12141315\nhalted|12131415\nretrying|12131415\nskipping|121415",
      app.db:value "SELECT name, digits FROM seen WHERE name <> 'fixed' ORDER BY name")
    assert.equal(0, app:count "CONSUMER_UNDELIVERED_MESSAGES")
    assert.same(declared, scenario.declarations(app))
    if version == 1 then app:ok "status" end -- version 2 still has a failed job and a parked message
  end)

  it("refuses a projection whose declaration did change" .. slow, function()
    app:write("handlers/variety.lua", (app:read "handlers/variety.lua"
      :gsub('by "unit"', 'by "n", on_change = "continue"')))
    assert.matches("projection 'samples' cannot continue", app:fails(3, "run", "--until-idle"))
  end)
end

scenario.each(function(database)
  for version = 1, 2 do
    describe("a database of version " .. version, function() describe_version(database, version) end)
  end
end)
