-- Listeners and sagas that have caught up share one transaction.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local testing = require "moontide.testing"

-- Each row lists the handlers that have run for its event so far, including those that were rolled back.
local SCRIPT = [[
local m = require "moontide"
local ran = {}
local function work(name, event, ctx)
  local asked, id = event.payload[name], event.position
  ran[id] = (ran[id] or "") .. name
  ctx:execute("INSERT INTO seen VALUES (?, ?, ?)", name, asked == "twice" and 1 or id, ran[id])
  if asked == "query" then
    ctx:query("SELECT name FROM seen WHERE id = ?", id)
  elseif asked == "slow" then
    ctx:execute "SELECT pg_sleep(600)"
  elseif asked == "http" then
    ctx:http { url = "http://service/", headers = { ["X-Ran"] = ran[id] } }
  elseif asked == "read" then
    assert(ctx:read("count", event.key).position == id)
  elseif asked == "dispatch" then
    ctx:dispatch("stock", event.key, "take")
  end
end
local function listener(name)
  return m.listener(name) { start = "beginning", retry = { attempts = 1 }, on_error = "dead_letter",
    on = { Added = function(event, ctx) work(name, event, ctx) end } }
end
return { listener "a", listener "b", listener "c",
  m.aggregate "stock" { apply = { Taken = function() end },
    commands = { take = function() return m.event "Taken" end } },
  m.saga "s" { id = function(event) return event.key end, starts = { "Added" }, start = "beginning",
    deadlines = { due = function(_, _, ctx) ctx:execute "INSERT INTO seen VALUES ('due', 0, '')" end },
    on = { Added = function(saga, event, ctx)
      if event.payload.s == "deadline" then saga:deadline("due", "1m") end
      work("s", event, ctx)
    end } },
  m.projection "count" { on = { Added = function(state, event) state.position = event.position end } } }
]]

dialect.each(function(database)
  describe("listeners and sagas that have caught up", function()
    local app, host, last

    local function number(sql) return tonumber(app.db:value(sql)) end

    local function dead_letters() return number "SELECT count(*) FROM CONSUMER_UNDELIVERED_MESSAGES" end

    -- Returns the number of committed rows, and the handlers that have run.
    local function append(payload)
      last = host:append("order", "k", { type = "Added", payload = payload or {} })[1].position
      host:run { failures = true }
      return number("SELECT count(*) FROM seen WHERE id = " .. last),
        app.db:value("SELECT max(ran) FROM seen WHERE id = " .. last)
    end

    local function start(config)
      app = application.new { database = database,
        config = 'partitions = 2, http = { allow = { "service" } }' .. (config or "") }
      app:write("handlers/all.lua", SCRIPT)
      app.db:execute "CREATE TABLE seen (name VARCHAR(9), id BIGINT, ran VARCHAR(40), PRIMARY KEY (name, id))"
      host = testing.host { app = app:file ".", database = app.db.url }
      app:on_close(function() host:close() end)
      host.core:live()
      append() -- a consumer's first page has a transaction of its own
    end

    local function runs(ran, name) return select(2, ran:gsub(name, "")) end

    -- Only a group repeats `a` for the sake of `b`. On a server, their statements commit separately.
    local function assert_grouped(ran) assert.equal(database.name == "sqlite" and 2 or 1, runs(ran, "a"), ran) end

    after_each(function() app:close() end)

    it("run once, after the projections have committed", function()
      start()
      assert.same({ 4, "abcs" }, { append { a = "read", s = "read" } })
    end)

    it("run at most twice after a refused statement, which fails only its own listener", function()
      start()
      local rows, ran = append { b = "twice" }
      assert.same({ 3, 1 }, { rows, dead_letters() })
      assert_grouped(ran)
      assert.is_true(runs(ran, "b") <= 2 and runs(ran, "c") <= 2 and runs(ran, "s") <= 2, ran)
    end)

    it("run no handler of a listener that another process has paused", function()
      start()
      app.db:command "UPDATE CONSUMERS SET state = 'PAUSED' WHERE consumer_name = 'a'"
      assert.same({ 3, "bcs" }, { append() })
    end)

    it("run no handler of a listener whose leases were fenced, until it has checked them", function()
      start ', lease = { duration = "1h", rebalance = "10m" }' -- rebalancing would notice the fence first
      app.db:command "UPDATE PARTITION_OWNERSHIP SET generation = generation + 1 WHERE consumer_name = 'a'"
      local rows, ran = append()
      assert.same({ 4, 1 }, { rows, runs(ran, "a") })
    end)

    for _, asked in ipairs { "query", "http" } do
      it("leave the group at their first " .. asked, function()
        local requests, first = 0, nil
        start()
        host:mock_http("http://service/", function(request)
          requests = requests + 1
          first = first or request.headers["x-ran"]
          return { status = 200 }
        end)
        local rows, ran = append { b = asked }
        assert.same({ 4, 0, asked == "http" and 1 or 0 }, { rows, dead_letters(), requests })
        assert_grouped(ran)
        if first then assert_grouped(first) end -- the request is sent only after the group has ended
        assert.equal(1, runs(select(2, append { b = asked }), "a"))
      end)
    end

    it("fire their deadlines, and append a command's event once", function()
      start()
      assert.equal(4, append { s = "deadline", a = "dispatch" })
      host:advance(61)
      host:run()
      assert.equal(1, number "SELECT count(*) FROM seen WHERE name = 'due'")
      assert.equal(1, number "SELECT count(*) FROM EVENT_STORE WHERE event_type = 'Taken'")
    end)

    if database.name == "postgres" then
      it("do not pay for the slow statement that their command has sent #slow", function()
        start ', limits = { time = "2s" }'
        assert.same({ 3, 1 }, { (append { a = "slow", b = "dispatch" }), dead_letters() })
        assert.matches("^timeout", app.db:value "SELECT failure_reason FROM CONSUMER_UNDELIVERED_MESSAGES")
      end)
    end

    it("commit alone if scripts can reach outside the sandbox", function()
      start ', grants = { "io" }'
      local rows, ran = append { b = "twice" }
      assert.same({ 3, 1, 1, 1 }, { rows, runs(ran, "a"), runs(ran, "c"), runs(ran, "s") })
    end)
  end)
end)
