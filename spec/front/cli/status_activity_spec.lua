-- Why a consumer is slow: its time, its busiest key, and the holder of its lock.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local metrics = require "spec.support.metrics"
local webhook_sink = require "spec.support.webhook_sink"

local PRELUDE = [[
local moontide = require "moontide"
local function spin(seconds)
  local ends = os.clock() + seconds
  repeat until os.clock() >= ends
end
]]
local STOCK = [[moontide.listener "stock" { start = "beginning",
  on = { Put = function(_, ctx) ctx:execute "UPDATE stock SET n = n + 1" end } },
  moontide.listener "other" { start = "beginning", on = { Put = function() end } }]]

local app, api

local function create(database, declarations, config)
  app = application.new { database = database, handlers = { ["a.lua"] = PRELUDE .. "return {" .. declarations .. "}" },
    config = 'grants = { "os" }, limits = { time = "60s" }, ' .. (config or "workers = 1") }
  app.db:execute "CREATE TABLE stock (n INTEGER); INSERT INTO stock VALUES (0)"
end

local function put(count, payload_of)
  local events = {}
  for i = 1, count do events[i] = { type = "Put", aggregate_id = "A-" .. i, payload = payload_of and payload_of(i) } end
  app:append(events)
end

local function await_metric(name, least)
  return await.state(api.host, name, function()
    local value = metrics.scrape(api)[name] or 0
    return value >= least and value
  end)
end

local function phase(consumer, name)
  return ('consumer_seconds_total{consumer="%s",phase="%s"}'):format(consumer, name)
end

local function await_activity(consumer, condition)
  return await.state(api.host, "the activity of " .. consumer, function()
    local activity = (app:json("status", consumer).activity or {})[1]
    return activity and condition(activity) and activity
  end)
end

local function await_sentence(list, pattern)
  return await.state(api.host, pattern, function()
    local text = table.concat(app:json("status")[list], "\n")
    return text:find(pattern) and text
  end)
end

local function hold_stock()
  local held = app.db:hold "BEGIN; UPDATE stock SET n = n + 1;"
  return held, held.said():match "session %d+" .. " "
end

describe("a slow consumer", function()
  after_each(function() app:close() end)

  dialect.each(function(database)
    it("has the time of its queries apart from that of Lua #slow", function()
      create(database, "")
      app:write("handlers/a.lua", PRELUDE .. ([[return moontide.listener "asks" { start = "beginning",
        on = { Put = function(_, ctx)
          local ends = os.time() + 2
          repeat ctx:query %q until os.time() >= ends
        end } }]]):format(app.db:count_to(300000)))
      api = http.serve(app)
      put(1)
      local activity = await_activity("asks", function(a) return a.messages == 1 end)
      assert.is_true(activity.seconds.database > activity.seconds.lua)
      assert.is_true(activity.round_trips_per_message >= 2)
      assert.is_not_table(activity.lock)
    end)
  end)

  dialect.only("sqlite", function(database)
    it("shows its time and its busiest key, which no metric has and an erasure removes", function()
      create(database, [[
        moontide.event_type "Put" { personal = { subject = "customer", erase = { mail = "(erased)" } } },
        moontide.listener "mails" { start = "beginning", key = function(e) return e.payload.mail end,
          on = { Put = function() spin(0.06) end } }]])
      api = http.serve(app)
      put(10, function(i) return ('{"customer":"C-1","mail":"%s@example.com"}'):format(i > 2 and "hot" or i) end)
      local activity = await_activity("mails", function(a) return a.messages == 10 end)
      assert.is_true(activity.seconds.lua >= 0.5)
      assert.same({ "hot@example.com", 80 }, { activity.busiest_key.key, activity.busiest_key.percent })
      assert.matches("mails +10 .* hot@example.com %(80 %%%)", app:ok "status")
      await_metric(phase("mails", "lua"), 0.5)
      assert.not_matches("example.com", (select(2, metrics.scrape(api))))
      assert.equal("0", app.db:value "SELECT count(*) FROM MOONTIDE_STATE WHERE value LIKE '%example.com%'")
      app:ok("forget", "customer=C-1")
      assert.matches("that of position %d+ %(80 %%%)", app:ok "status")
    end)

    it("gets a note while it lags, which finds a hot key in large batches #slow", function()
      create(database, [[moontide.listener "hot" { start = "beginning", key = function(e) return e.payload.k end,
        on = { Put = function() spin(0.002) end } }]])
      put(20000, function(i) return ('{"k":"K-%d"}'):format(i % 2 * i) end)
      api = http.serve(app)
      await_sentence("notes", "'hot' lags by .* in Lua; key 'K%-0' in partition %d+ has [3-6]%d %%")
    end)

    it("counts the wait for a service in a listener, a job and a route #slow", function()
      create(database, "", 'workers = 1, http = { allow = { "127.0.0.1" } }')
      local sink = webhook_sink(app)
      sink:answer { ["*"] = "hang" }
      app:write("handlers/a.lua", PRELUDE .. ([[
        local url = %q
        local function call(_, ctx) ctx:http { url = url, json = { n = "1" } } end
        return { moontide.listener "calls" { start = "beginning", on = { Put = call } },
          moontide.event_type "Asked" { store = "typed", fields = { n = moontide.types.integer() } },
          moontide.listener "job" { delivery = "deferred", on = { Asked = call } },
          moontide.publisher "out" { to = url },
          moontide.route "sends" { to = "out", start = "beginning" } }]]):format(sink.url))
      api = http.serve(app)
      put(1, function() return '{"n":"1"}' end)
      api:post("/v1/emit", { type = "Asked", payload = { n = 1 } })
      for _, name in ipairs { "calls", "job", "sends" } do await_metric(phase(name, "services"), 1) end
    end)

    it("names only the frozen one of two hosts #slow", function()
      create(database, STOCK, 'workers = 1, lease = { duration = "120s", heartbeat = "1s" }')
      api = http.serve(app)
      await.value(api.host, app.db, "SELECT count(DISTINCT instance_id) FROM PARTITION_OWNERSHIP", "1")
      local frozen = await.running(app, "run")
      await.value(api.host, app.db, "SELECT count(DISTINCT instance_id) FROM PARTITION_OWNERSHIP", "2")
      local id = app.db:value "SELECT max(instance_id) FROM PARTITION_OWNERSHIP"
      await.frozen(frozen, app.db)
      put(64)
      await_sentence("problems", "no heartbeat comes from instance " .. id:gsub("%-", "%%-") .. " on host '[^']+'$")
      frozen:signal_all "CONT"
    end)
  end)

  dialect.only("postgres", function(database)
    it("counts each message once, although every worker runs the key function", function()
      create(database, [[moontide.projection "keyed" { key = function(e) return e.payload.k end,
        on = { Put = function() return {} end } }]], "workers = 2")
      api = http.serve(app)
      await.value(api.host, app.db, "SELECT count(DISTINCT instance_id) FROM PARTITION_OWNERSHIP", "2")
      local function payload(i) return ({ '{"k":"%d"}', '{"k":["a","b","c","%d"]}', "{}" })[i % 3 + 1]:format(i) end
      local ends, count = os.time() + 4, 100
      put(count, payload)
      repeat -- a steady stream, so that batches lock only some partitions
        put(3, payload)
        count = count + 3
      until os.time() >= ends
      await.position(api.host, app.db, count)
      assert.equal(count, await_metric('events_handled_total{consumer="keyed"}', count))
    end)

    it("is charged for its queued writes, and its neighbour is not #slow", function()
      create(database, [[moontide.sql_projection "writes" { on = {
          Put = function(_, ctx) ctx:execute "INSERT INTO stock SELECT 1 FROM pg_sleep(0.1)" end } },
        moontide.projection "other" { on = { Put = function() return {} end } }]], "workers = 1, batch = 2")
      put(40)
      api = http.serve(app)
      local seconds = await_metric(phase("writes", "database"), 3)
      local values = metrics.scrape(api)
      assert.is_true(values[phase("other", "database")] < seconds / 2)
      assert.is_nil(values[phase("writes", "locks")])
    end)

    it("leaves a shared transaction that its writes make slow #slow", function()
      create(database, [[moontide.sql_projection "writes" { on = { Put = function(e, ctx)
          ctx:execute("INSERT INTO stock SELECT 1 FROM pg_sleep(CAST(? AS float8))", e.payload.s or 0) end } },
        moontide.projection "other" { on = { Put = function() return {} end } }]])
      api = http.serve(app)
      put(1)
      await.position(api.host, app.db, 1)
      await.state(api.host, "more time than its neighbour", function()
        put(1, function() return '{"s":1.1}' end)
        local values = metrics.scrape(api)
        return (values[phase("writes", "database")] or 0) > (values[phase("other", "database")] or 0) + 1
      end)
    end)

    it("counts lock waits that end before their timeout #slow", function()
      create(database, STOCK:match "^(.-),\n  moontide", "workers = 1, batch = 1")
      put(200)
      local held = app.db:hold "SELECT 1;"
      held.start(("BEGIN; LOCK stock; SELECT pg_sleep(0.3); COMMIT;\n"):rep(40))
      api = http.serve(app)
      await_metric(phase("stock", "locks"), 1)
      assert.is_nil(metrics.scrape(api)['consumer_conflicts_total{consumer="stock"}'])
    end)
  end)

  dialect.servers(function(database)
    it("names the session that holds its lock", function()
      create(database, STOCK)
      api = http.serve(app)
      local held, session = hold_stock()
      put(1)
      await.logged(api.host, "held by " .. session)
      await_sentence("problems", "'stock' has 1 message.*waits for a lock held by " .. session .. "%(user %w+")
      held.release()
      await_metric(phase("stock", "locks"), 0.5)
      await_metric('consumer_conflicts_total{consumer="stock"}', 1)
      assert.is_nil(metrics.scrape(api)[phase("other", "locks")])
    end)

    it("says what a user without privileges can see of the holder #slow", function()
      create(database, STOCK)
      app:ok("run", "--until-idle")
      local user, postgres = "spec_" .. app.root:match "(%w+)$":lower(), database.name == "postgres"
      local schema = postgres and app.db:value "SELECT current_schema()" or app.db.database
      app.db:execute(((postgres and "CREATE USER @u; GRANT ALL ON SCHEMA @s TO @u;"
        .. "GRANT ALL ON ALL TABLES IN SCHEMA @s TO @u; GRANT ALL ON ALL SEQUENCES IN SCHEMA @s TO @u"
        or "CREATE USER @u; GRANT ALL ON @s.* TO @u"):gsub("@(.)", { u = user, s = schema })))
      app:on_close(function()
        app.db:execute((postgres and "DROP OWNED BY " .. user .. "; " or "") .. "DROP USER " .. user)
      end)
      api = http.serve(app, "--database", (app.db.url:gsub("://[^/@]*@", "://" .. user .. "@")))
      local held, session = hold_stock()
      put(1)
      await_sentence("problems", "held by " .. (postgres and session or "an unknown session .*"
        .. (database.oracle and "SELECT command denied" or "PROCESS")))
      held.release()
      await.value(api.host, app.db, "SELECT n FROM stock", "1")
      api:stop()
    end)
  end)
end)
