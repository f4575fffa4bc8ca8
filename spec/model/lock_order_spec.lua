-- A handler's appends and row writes take their locks in the handler's order, although a batch writes both late.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local proxy = require "spec.support.proxy"

local SCRIPT = [[local m = require "moontide"
local function work(event, ctx)
  for step in ("%s"):gmatch "." do
    if step == "A" then assert(ctx:dispatch("stock", event.payload.item, "take")) end
    if step == "R" then ctx:upsert("totals", { item = event.payload.item }, { n = m.add(1) }) end
    if step == "Q" then ctx:query "SELECT 1 AS one" end
  end
end
return { m.aggregate "stock" { apply = { Taken = function() end },
  commands = { take = function() return m.event "Taken" end } }, %s }]]

local CONSUMERS = {
  listener = 'm.listener "work" { start = "beginning", on = { Asked = work } }',
  saga = [[m.saga "work" { start = "beginning", id = m.by "item", starts = { "Asked" },
    on = { Asked = function(_, event, ctx) work(event, ctx) end } }]],
  job = [[m.event_type "Job" { store = "typed", fields = { item = m.types.text() } },
    m.listener "work" { delivery = "deferred", on = { Job = work } },
    m.listener "asks" { start = "beginning", on = { Asked = function(e, ctx) ctx:emit("Job", e.payload) end } }]],
}

local EVENTS = 3

dialect.servers(function(database)
  if database.name ~= "postgres" and database.name ~= "mysql" then return end
  local app

  after_each(function() app:close() end)

  -- In `steps`, A is an append, R a row write and Q a query.
  local function prepare(consumer, steps)
    app = application.new { database = database, config = "partitions = 1" }
    app:write("handlers/work.lua", SCRIPT:format(steps, CONSUMERS[consumer]))
    app.db:execute "CREATE TABLE totals (item VARCHAR(9) PRIMARY KEY, n INTEGER)"
    app.db:execute "INSERT INTO totals VALUES ('i2', 0)"
    app:ok("run", "--until-idle")
    local events = { { aggregate_type = "stock", aggregate_id = "i2", type = "Taken", payload = '["LastSeen"]' } }
    for i = 1, EVENTS do
      events[i + 1] = { aggregate_id = "o" .. i, type = "Asked", payload = ('{"item":"i%d"}'):format(i) }
    end
    app:append(events)
  end

  local function assert_applied(steps, outside)
    local function count(step) return EVENTS * select(2, steps:gsub(step, "")) end
    assert.equal(count "R" + outside.rows, tonumber(app.db:value "SELECT sum(n) FROM totals"))
    assert.equal(count "A" + outside.events + 1, app:count "EVENT_STORE WHERE event_type = 'Taken'")
  end

  local function step_of(statement)
    if statement:find "INSERT INTO %W?TOTALS" then return "R" end
    return (statement:find "INSERT INTO %W?EVENT_STORE" or statement:find "UPDATE %W?EVENT_STORE_GLOBAL"
      or statement:find "EVENT_STORE_GLOBAL_POSITION.*FOR UPDATE") and "A"
  end

  -- Returns the order of the locks in each transaction that has written a row, with one letter for each run.
  local function orders(proxied)
    local list = {}
    for _, transaction in ipairs(proxied:transactions()) do
      local order = ""
      for _, statement in ipairs(transaction.statements) do
        local step = step_of(statement:upper())
        if step and order:sub(-1) ~= step then order = order .. step end
      end
      if order:find "R" then list[#list + 1] = order end
    end
    return list
  end

  for steps, expected in pairs {
    AR = "AR", AARR = "AR", RA = "RA", RRAA = "RA", ARA = "ARARARA", RAR = "RARARAR", ARAR = "ARARARAR",
    ARQ = "ARARAR", RAQ = "RARARA", QAR = "ARARAR",
  } do
    it(("a listener with the steps %s locks in the order %s #wide"):format(steps, expected), function()
      prepare("listener", steps)
      local proxied = proxy.start(app, {})
      app:ok("run", "--until-idle", "--database", proxied.url)
      assert.same({ expected }, orders(proxied))
      assert_applied(steps, { rows = 0, events = 0 })
    end)
  end

  it("a batch that is repeated after a conflict still writes its rows first #wide", function()
    prepare("listener", "RA")
    local stalling = proxy.start(app, { stall = "LastSeen" })
    local host = app:start("run", "--until-idle", "--database", stalling.url)
    process.wait_until(function()
      return process.read_file(("/proc/%d/stat"):format(stalling.process.pid)):find "%) T"
    end, 60, "the stalled answer")
    app:append { { aggregate_type = "stock", aggregate_id = "i2", type = "Taken" } }
    stalling.process:signal "CONT"
    host:wait(60)
    assert.same({ "RA", "RA" }, orders(stalling))
    assert_applied("RA", { rows = 0, events = 1 })
  end)

  local is_postgres = database.name == "postgres"
  local STATEMENTS = {
    A = is_postgres
      and "SELECT * FROM moontide_append(NULL::event_store, 'stock', 'i2', 'any', ARRAY['Taken'], ARRAY['{}']::json[]);"
      or [[CALL moontide_append('stock', 'i2', 'any', '[{"type": "Taken", "payload": {}}]');]],
    R = "UPDATE totals SET n = n + 1 WHERE item = 'i2';",
  }
  -- Without this limit, PostgreSQL would resolve a deadlock by failing the host, which waited first.
  local BEGIN = is_postgres and "BEGIN; SET LOCAL lock_timeout = '500ms';"
    or "SET SESSION TRANSACTION ISOLATION LEVEL READ COMMITTED; BEGIN;"

  for consumer in pairs(CONSUMERS) do
    for _, steps in ipairs { "AR", "RA" } do
      it(("a %s does not deadlock an application if both have the order %s #wide"):format(consumer, steps), function()
        prepare(consumer, steps)
        -- This run moves the mark, which the application's open append would hold back.
        local function operate(verb)
          if consumer == "job" then app:ok("jobs", verb, "work") else app:ok(verb, "work") end
        end
        operate "pause"
        app:ok("run", "--until-idle")
        operate "resume"
        local writer = app.db:hold(BEGIN .. STATEMENTS[steps:sub(1, 1)])
        local host = app:start("run", "--until-idle")
        process.wait_until(writer.blocks, 60, "the handler's wait")
        writer.send(STATEMENTS[steps:sub(2)])
        writer.commit()
        assert.is_nil(writer.said():match "ERROR.*")
        host:wait(60)
        app:ok("run", "--until-idle")
        assert_applied(steps, { rows = 1, events = 1 })
      end)
    end
  end
end)
