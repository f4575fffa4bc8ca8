-- The round trips between a single event's commit and its effects.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local proxy = require "spec.support.proxy"
local webhook = require "spec.support.webhook_sink"

-- Patterns of statements, in lower case.
local MARK_READ = "select m.high_water_mark, m.topic_start"
local PAGE = "select global_position, id, aggregate_type"
local PROGRESS = "select k.partition_no, k.position, c.state"

local PUBLISHERS = [[local m = require "moontide"
local to = %q
return {
  m.publisher "a" { to = to }, m.publisher "b" { to = to }, m.publisher "c" { to = to },
  m.listener "stage" { start = "now", on = { Added = function(_, ctx) ctx:publish("b", "Heard", {}) end } },
}]]

local function create(database, config)
  local app = application.new { database = database, handlers = { ["spec.lua"] = http.HANDLERS } }
  local direct = app.db.direct and ("notify_url = %q, "):format(app.db.direct) or ""
  app:configure("workers = 1, " .. direct .. (config or ""))
  return app
end

-- How often consecutive round trips of one connection match the patterns.
local function count_trips(proxied, patterns)
  local connections, count = {}, 0
  for _, event in ipairs(proxied:trace()) do
    local trips = connections[event.connection] or {}
    connections[event.connection] = trips
    trips[event.turn] = (trips[event.turn] or "") .. (event.statement or ""):lower() .. "\n"
  end
  for _, trips in pairs(connections) do
    for first in pairs(trips) do
      local n = 0
      while n < #patterns and (trips[first + n] or ""):find(patterns[n + 1]) do n = n + 1 end
      if n == #patterns then count = count + 1 end
    end
  end
  return count
end

local function add_and_read(api, total)
  assert.equal(200, api:post("/v1/commands/counter/A/add", { by = 1 }).code)
  local read = api:get("/v1/read-models/totals/A?timeout=30s&wait=" .. total)
  assert.same({ total = total }, read.json.state)
end

dialect.only("postgres", function(database)
  it("a live event takes one round trip each for the mark, the page and the relay's scan", function()
    local app = create(database, "outbox = { relay = true }")
    finally(function() app:close() end)
    app:write("handlers/hook.lua", PUBLISHERS:format(webhook(app).url))
    local proxied = proxy.start(app, {})
    local api = http.serve(app, "--database", proxied.url)
    local total = 0
    -- A periodic poll may come between the steps of any one event.
    for name, patterns in pairs {
      mark = { "skip locked.*select topic_name, high_water_mark.*commit" },
      page = { MARK_READ .. ".*" .. PAGE, "update consumer_checkpoints" },
      relay = { 'insert into "outbox".*commit', "as unsent", "set status = 'processing'" },
      read = { PROGRESS .. '.*"totals"' },
    } do
      await.state(api.host, "the round trips of the " .. name, function()
        total = total + 1
        add_and_read(api, total)
        await.value(api.host, app.db, "SELECT count(*) FROM OUTBOX WHERE status = 'published'", total)
        return count_trips(proxied, patterns) > 0
      end)
    end
  end)
end)

-- Each step is in another stream, so the two workers take turns. A step outlasts the shortest gap between wakeups.
local CHAIN = [[local m = require "moontide"
return {
  m.aggregate "link" { apply = { Linked = function() end },
    commands = { link = function(_, args) return m.event("Linked", args) end } },
  m.listener "chain" { start = "beginning", on = { Linked = function(event, ctx)
    ctx:query "SELECT sleep(0.002)"
    if event.payload.n > 1 then ctx:dispatch("link", "l" .. event.position, "link", { n = event.payload.n - 1 }) end
  end } },
}]]

dialect.only("mysql", function(database)
  it("a worker's append wakes the host's other workers without a poll", function()
    local app = application.new { database = database, handlers = { ["chain.lua"] = CHAIN } }
    finally(function() app:close() end)
    app:configure 'workers = 2, poll = { max_interval = "1h" }'
    app:append { { aggregate_type = "link", aggregate_id = "first", type = "Linked", payload = '{"n":300}' } }
    -- Each poll of the supervisor now waits for the other mark until its lock times out.
    app.db:execute "UPDATE EVENT_CAPTURE_GLOBAL_POSITION SET val = val + 1"
    app.db:hold "BEGIN; SELECT 1 FROM HIGH_WATER_MARK_STORE WHERE topic_name = 'event-capture' FOR UPDATE;"
    await.value(await.running(app, "run"), app.db, "SELECT count(*) FROM EVENT_STORE", 300)
  end)

  it("a host polls the marks after each of its own HTTP writes", function()
    local app = create(database, 'poll = { max_interval = "1h" }')
    finally(function() app:close() end)
    local proxied = proxy.start(app, {})
    local api = http.serve(app, "--database", proxied.url)
    add_and_read(api, 1)
    -- While no mark moves, the interval doubles, so it allows only 20 polls in an hour.
    await.state(api.host, "60 polls of all marks in one round trip", function()
      assert.equal(200, api:post("/v1/commands/counter/A/nothing", {}).code)
      return count_trips(proxied, { (MARK_READ .. ".-"):rep(3) }) >= 60
    end)
  end)
end)
