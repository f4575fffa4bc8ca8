-- The derived ids, digests, deployments and open erasure that version 5 left behind continue. See README.md.
local process = require "spec.support.process"
local scenario = require "spec.compat.scenario"

scenario.each(function(database)
  local app

  before_each(function() app = scenario.restore(database, 5) end)
  after_each(function() app:close() end)

  local function run() app:ok("run", "--until-idle") end

  local function emitted(event_type)
    local values = {}
    for i, event in ipairs(app:events("--topic", "event-capture", "--type", event_type)) do
      values[i] = event.payload.value
    end
    table.sort(values)
    return values
  end

  local function continue_jobs()
    local keys = {}
    for key in app:ok("jobs", "list", "--status", "failed", "--json"):gmatch "unpaid ([%x-]+)" do
      if keys[#keys] ~= key then keys[#keys + 1] = key end
    end
    table.sort(keys)
    assert.equal(7, #keys)
    app:ok("jobs", "retry", "--listener", "fees")
    run()
    assert.same(keys, emitted "fee.Paid")
  end

  local function continue_digests()
    assert.equal(6, app:json("command", "card", "K-1", "use", '{"cents":140}').events[1].payload.before)
    run()
    assert.equal(4, app:json("read", "bands", "band-1")[1].state.n)
    assert.equal(1, app:json("read", "days", "2020-01-01")[1].state.n)
  end

  local function continue_sagas()
    scenario.order(app, "order.Closed", "O-1", "O-2", "O-3")
    scenario.order(app, "payment.Taken", "O-1")
    scenario.order(app, "parcel.Refused", "O-1", "O-0")
    run()
    assert.same({ 100, 200, 300 }, emitted "order.Billed")
    assert.same({ "O-0", "O-1", "O-2", "O-2", "O-3" }, emitted "order.Filed")
    assert.equal("O-1", app.db:value "SELECT ordering_key FROM OUTBOX WHERE event_type = 'payment.Refund'")
  end

  -- As after a failover that lost the listener's work.
  local function repeat_messages()
    local mails = "FROM OUTBOX WHERE event_type = 'mail.Send'"
    local ids = app.db:query("SELECT event_id " .. mails .. " ORDER BY 1")
    assert.equal(5, #ids)
    app.db:execute("DELETE " .. mails)
    app.db:execute [[UPDATE CONSUMER_CHECKPOINTS SET position = NULL
      WHERE consumer_id IN (SELECT id FROM CONSUMERS WHERE consumer_name = 'letters')]]
    run()
    assert.same(ids, app.db:query("SELECT event_id " .. mails .. " ORDER BY 1"))
  end

  -- The events no longer have the address, so only the request's digests can find the copy.
  local function continue_erasure()
    local function resume()
      app:moontide("forget", "--resume")
      return app:json("forget", "--export").state, app:ok("jobs", "events", "--type", "welcome.Due", "--json")
    end
    local state, jobs = resume()
    assert.equal("partial", state)
    assert.matches("grace@", jobs)
    scenario.configure(app, 3 * 3600)
    run()
    state, jobs = resume()
    assert.equal("done", state)
    assert.not_matches("grace@", jobs)
    assert.matches("ada@", jobs)
  end

  it("a database of version 5 continues", function()
    local declared = scenario.declarations(app)
    scenario.configure(app, 5400)
    continue_jobs()
    continue_digests()
    continue_sagas()
    repeat_messages()
    continue_erasure()
    assert.same(declared, scenario.declarations(app))
    app:ok "status"
  end)

  it("a handler moves exactly from the manifest of version 5", function()
    scenario.order(app, "order.Closed", "O-1")
    app:write("handlers/orders.lua", (app:read "handlers/orders.lua":gsub('"files"', '"folders"')))
    run()
    assert.same({ "O-0", "O-1", "O-2" }, emitted "order.Filed")
  end)

  it("the scripts from before a rename of version 5 stay refused", function()
    app:write("handlers/orders.lua", process.read_file(scenario.fixture(5, "previous/orders.lua")))
    local start = app:moontide("run", "--until-idle")
    assert.not_equal(0, start.code)
    assert.matches("renamed", start.err)
  end)
end)
