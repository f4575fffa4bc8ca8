-- The shortcuts of ctx:dispatch change no result.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local proxy = require "spec.support.proxy"

local SCRIPT = [[
local m = require "moontide"
local function counted(n) return m.event("Counted", { n = n }) end
return {
  m.aggregate "counter" { apply = { Counted = function(state, event) state.n = event.payload.n end },
    commands = { add = function(state, args)
      local n = state.n or 0
      if args.how == "reject" and n == 0 then return m.reject "empty" end
      if args.how == "fail" and n == 0 then error "empty" end
      if args.how == "ignore" and n == 0 then return {} end
      return args.how == "two" and { counted(n + 1), counted(n + 2) } or counted(n + 1)
    end } },
  m.listener "sender" { start = "beginning", on = { Asked = function(event, ctx)
    local result = "failed"
    ctx:try(function()
      local events = ctx:dispatch("counter", event.payload.id, "add", event.payload)
      local last = events and events[#events]
      result = not events and "rejected" or not last and "ignored" or tostring(last.payload.n)
      if last and event.payload.how ~= "plain" then
        local row = ctx:query("SELECT max(global_position) AS p FROM EVENT_STORE WHERE aggregate_id = ?",
          event.payload.id)
        if tonumber(row[1].p) ~= last.position then result = "misplaced" end
      end
      assert(event.payload.how ~= "undo")
    end)
    ctx:execute("INSERT INTO results VALUES (?, ?)", event.position, result)
  end } },
}
]]

local MARK = "SELECT high_water_mark FROM HIGH_WATER_MARK_STORE WHERE topic_name = 'event-store'"

local function create(database, config)
  local app = application.new { database = database, handlers = { ["all.lua"] = SCRIPT }, config = config }
  app.db:execute "CREATE TABLE results (id BIGINT, outcome VARCHAR(9));"
  return app
end

local function ask(id, how)
  return { type = "Asked", payload = ('{"id":"%s","how":"%s"}'):format(id, how or "plain") }
end

dialect.each(function(database)
  it("a command that has created many streams still decides on the stored state", function()
    local app, events, wanted, counts = create(database), {}, {}, {}
    finally(function() app:close() end)
    local ON_EMPTY = { reject = "rejected", fail = "failed", ignore = "ignored" }
    local function add(id, how)
      local n = (counts[id] or 0) + (how == "two" and 2 or 1)
      local refusal = not counts[id] and ON_EMPTY[how]
      if not refusal and how ~= "undo" then counts[id] = n end
      events[#events + 1], wanted[#wanted + 1] = ask(id, how), refusal or tostring(n)
    end
    for _, how in ipairs { "one", "two", "reject", "fail", "ignore", "undo" } do
      for _, id in ipairs { "c0", how } do
        for _ = 1, 5 do add("c" .. #events, "one") end
        add(id, how)
        add(id, "one")
      end
    end
    app:append(events)
    app:ok("run", "--until-idle")
    local found = {}
    for i, row in ipairs(app.db:query "SELECT outcome FROM results ORDER BY id") do
      found[i] = tostring(row.outcome)
    end
    assert.same(wanted, found)
  end)
end)

dialect.only("postgres", function(database)
  local app

  after_each(function() app:close() end)

  it("a dispatch takes one statement for a new stream, and two for an existing one", function()
    app = create(database)
    local events = {}
    for i = 1, 40 do events[i] = ask("c" .. i % 20) end
    app:append(events)
    local proxied = proxy.start(app, {})
    app:ok("run", "--until-idle", "--database", proxied.url)
    local count = 0
    for _, transaction in ipairs(proxied:transactions()) do
      for _, text in ipairs(transaction.statements) do
        if text:find "nextval" or text:find "aggregate_id = " then count = count + 1 end
      end
    end
    assert.is_true(count >= 60 and count <= 68, count .. " statements")
  end)

  it("the commit of a dispatch moves the mark, but not past an open append", function()
    app = create(database)
    app:append { ask "a" }
    app:ok("run", "--until-idle")
    assert.equal("2", app.db:value(MARK))
    app:ok("pause", "sender")
    app:append { ask "b" }
    app:moontide("run", "--until-idle")
    app.db:hold "BEGIN; SELECT pg_current_xact_id(); SELECT nextval('event_store_global_position');"
    app:ok("resume", "sender")
    app:ok("run", "--until-idle")
    assert.equal(2, app:count "results")
    assert.equal("3", app.db:value(MARK))
  end)

  it("the commit of a dispatch moves the mark up to an open append", function()
    app = create(database)
    app:ok("run", "--until-idle")
    app:append { ask "a", { type = "Other" } }
    -- Nobody else moves the mark.
    app.db:execute [[UPDATE HIGH_WATER_MARK_STORE SET high_water_mark = 1, lease_owner = 'other',
      lease_expires_at = now() + interval '59 seconds' WHERE topic_name = 'event-store']]
    app.db:hold "BEGIN; SELECT pg_current_xact_id(); SELECT nextval('event_store_global_position');"
    local host = await.running(app, "run", "--workers", "1")
    await.value(host, app.db, "SELECT max(global_position) FROM EVENT_STORE", 4)
    assert.equal("2", app.db:value(MARK))
  end)
end)

dialect.each(function(database)
  it("a saga continues after its own command without waiting for a poll", function()
    local app = create(database)
    finally(function() app:close() end)
    app:write("handlers/chain.lua", [[return require("moontide").saga "chain" {
      start = "beginning", starts = { "Counted" },
      id = function(event) return event.key end, on = { Counted = function(_, event, ctx)
        if event.payload.n < 5 then ctx:dispatch("counter", event.key, "add", {}) end
      end } }]])
    app:configure 'notify = false, poll = { max_interval = "20ms" }'
    app:append { ask "a" }
    app:ok("run", "--until-idle")
    app:append { ask "b" }
    -- Nobody else moves the mark.
    app.db:command(([[UPDATE HIGH_WATER_MARK_STORE SET high_water_mark = 7, lease_owner = 'other',
      lease_expires_at = '%s' WHERE topic_name = 'event-store']]):format(
      app.db:moment(os.date("!%Y-%m-%dT%H:%M:%S.000000Z", os.time() + 59))))
    local host = await.running(app, "run", "--workers", "1")
    await.value(host, app.db, MARK, 12)
    assert.equal(1, app:count "HIGH_WATER_MARK_STORE WHERE lease_owner = 'other'")
  end)
end)

local OPENER = [[local m = require "moontide"
local runs = {}
return m.listener "opener" { start = "beginning", on = { Opening = function(event, ctx)
  runs[event.id] = (runs[event.id] or 0) + 1
  local events = ctx:dispatch("counter", event.payload.id, "add", {})
  ctx:upsert("results", { id = event.position }, { outcome = events[1].payload.n .. " in " .. runs[event.id] })
end } }]]
local UUID = "0f8fad5b-d9cb-469f-a165-70867728950e"

-- Each of 40 lone commands begins a stream. The last one is for `id`, or else for the stream of the first.
local function open_streams(database, config, id)
  local app = application.new { database = database, handlers = { ["all.lua"] = SCRIPT, ["opener.lua"] = OPENER },
    config = "batch = 1, partitions = 1, " .. (config or "") }
  local events = {}
  app.db:execute "CREATE TABLE results (id BIGINT PRIMARY KEY, outcome VARCHAR(9));"
  for i = 1, 41 do
    events[i] = { type = "Opening", payload = ('{"id":"%s"}'):format(i == 41 and id or i % 40 == 1 and UUID or i) }
  end
  app:append(events)
  return app
end

dialect.each(function(database)
  if database.name ~= "postgres" and database.name ~= "mysql" then return end
  local app

  after_each(function() app:close() end)

  local function last_outcome(...)
    app = open_streams(database, ...)
    app:ok("run", "--until-idle")
    return app.db:value "SELECT outcome FROM results WHERE id = 41"
  end

  it("a lone command that keeps creating streams runs again if its stream exists", function()
    assert.equal("2 in 2", last_outcome())
  end)

  it("a lone command is not assumed to create a stream if a script may act outside the database", function()
    assert.equal("2 in 1", last_outcome 'grants = { "os" }')
  end)

  it("a lone command is not assumed to create a stream if a listener may call a service", function()
    assert.equal("2 in 1", last_outcome 'http = { allow = { "service.test" } }')
  end)

  it("a lone command is not assumed to create a stream whose UUID may exist in the other letter case", function()
    app = open_streams(database, "strict = true", UUID:upper())
    app:moontide("run", "--until-idle")
    assert.equal(40, app:count "results WHERE id <= 40")
    assert.equal("40", app.db:value "SELECT count(DISTINCT aggregate_id) FROM EVENT_STORE WHERE event_type = 'Counted'")
  end)
end)

dialect.only("postgres", function(database)
  it("a lone command that keeps creating streams sends its append with COMMIT", function()
    local app = open_streams(database, nil, "new")
    finally(function() app:close() end)
    local proxied, together = proxy.start(app, {}), 0
    app:ok("run", "--until-idle", "--database", proxied.url)
    for _, transaction in ipairs(proxied:transactions()) do
      local last = table.concat(transaction.turns[#transaction.turns] or {})
      if last:find "INSERT INTO EVENT_STORE" then together = together + 1 end
    end
    assert.equal(41 - 32, together)
  end)
end)

dialect.only("mysql", function(database)
  local app

  -- Another owner has the lease, so only the commands move the mark.
  local function prepare(mark)
    app = create(database, "notify = false")
    app:ok("run", "--until-idle")
    app:append { ask "a", { type = "Other" } }
    app.db:command(([[UPDATE HIGH_WATER_MARK_STORE SET high_water_mark = %d, lease_owner = 'other',
      lease_expires_at = UTC_TIMESTAMP(6) + INTERVAL 59 SECOND WHERE topic_name = 'event-store']]):format(mark))
  end

  after_each(function() app:close() end)

  it("the commit of a dispatch moves the mark over its events", function()
    prepare(2)
    local proxied = proxy.start(app, {})
    app:ok("run", "--until-idle", "--database", proxied.url)
    assert.equal("3", app.db:value(MARK))
    for _, event in ipairs(proxied:trace()) do
      assert.is_nil((event.statement or ""):find "AND high_water_mark < ", "the mark took a commit of its own")
    end
  end)

  it("a dispatch does not wait for the row of the mark", function()
    prepare(2)
    local held = app.db:hold "BEGIN; SELECT 1 FROM HIGH_WATER_MARK_STORE WHERE topic_name = 'event-store' FOR UPDATE;"
    local host = await.running(app, "run", "--workers", "1")
    await.value(host, app.db, "SELECT count(*) FROM results", 1)
    assert.equal("2", app.db:value(MARK))
    held.release()
  end)

  it("the commit of a dispatch does not lock a mark that other processes have to move", function()
    prepare(1)
    local proxied = proxy.start(app, {})
    app:ok("run", "--until-idle", "--database", proxied.url)
    local statement
    for _, event in ipairs(proxied:trace()) do
      statement = statement or (event.statement or ""):match "^SELECT count%(%*%) INTO.*"
    end
    app.db:hold("SET TRANSACTION ISOLATION LEVEL READ COMMITTED; BEGIN; " .. statement:gsub("%?", "1") .. ";")
    assert.equal("3", app.db:value(MARK .. " FOR UPDATE SKIP LOCKED"))
  end)
end)
