-- The relay and routes, judged by what a real webhook receives.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local webhook = require "spec.support.webhook_sink"

local LISTENER = [[moontide.listener "stage" { start = "beginning", on = {
  Said = function(event, ctx) ctx:publish("hook", "Heard", event.payload) end } }]]
local ROUTE = [[moontide.route "feed" { start = "beginning", to = "hook", on_error = "dead_letter_key" }]]
local LEASE = 'lease = { duration = "1s", heartbeat = "200ms", rebalance = "200ms" },'
local TRACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"

dialect.each(function(database)
  local app, sink

  local function declare(consumer, options)
    app:write("handlers/hook.lua", ([[local moontide = require "moontide"
      return { moontide.publisher "hook" { to = %q, retry = { attempts = 2, delay = 0 }, %s }, %s }]])
      :format(sink.url, options or "", consumer))
  end

  -- "a1" is an event of the aggregate "a".
  local function say(names, metadata)
    local events = {}
    for name in names:gmatch "%S+" do
      events[#events + 1] = { aggregate_id = name:match "%a+", type = "Said", payload = ('{"n": "%s"}'):format(name),
        metadata = metadata }
    end
    app:append(events)
  end

  local function run(code) return app:expect(code or 0, "run", "--until-idle") end
  local function count(where) return tonumber(app.db:value("SELECT count(*) FROM OUTBOX WHERE " .. where)) end

  before_each(function()
    app = application.new { database = database, config = "outbox = { relay = true }," }
    sink = webhook(app)
  end)

  after_each(function() app:close() end)

  describe("the relay", function()
    it("sends nothing while it is off, and then sends unstamped rows first", function()
      declare(LISTENER)
      app:configure ""
      say "a1 b1"
      assert.matches("outbox.relay", run().err)
      assert.equal(2, count "status = 'pending' AND hlc IS NULL")
      app:configure "outbox = { relay = true },"
      declare(LISTENER, "relay = false")
      say("a2", ('{"traceparent":"%s"}'):format(TRACE))
      run()
      assert.same({}, sink:requests())
      declare(LISTENER)
      assert.equal(3, app:json("run", "--until-idle").relayed)
      assert.same({ a = "a1 a2", b = "b1" }, sink:accepted())
      local last, row = sink:requests()[3], app:json("outbox").messages[3]
      assert.same({ '{"n":"a2"}', row.event_id, "Heard", TRACE },
        { last.body, last.headers["ce-id"], last.headers["ce-type"], last.headers["ce-traceparent"] })
      assert.equal(3, count "status = 'published' AND attempts = 1 AND claim_token IS NULL")
    end)

    it("parks a rejected message and holds only its key until a retry", function()
      declare(LISTENER)
      sink:answer { a2 = 400, c1 = 413 }
      say "a1 a2 b1 a3 b2 c1"
      run()
      assert.same({ a = "a1", b = "b1 b2" }, sink:accepted())
      assert.equal(1, count "status = 'parked' AND attempts = 2 AND last_error LIKE '%400%'")
      assert.equal(1, count "status = 'parked' AND attempts = 1 AND ordering_key = 'c'")
      assert.equal(1, count "status = 'pending' AND attempts = 0")
      sink:answer {}
      app:ok("outbox", "retry", "--all")
      run()
      assert.same({ a = "a1 a2 a3", b = "b1 b2", c = "c1" }, sink:accepted())
    end)

    it("reports parked messages, and releases their key when they are deleted", function()
      declare(LISTENER)
      sink:answer { a1 = 413, b1 = 413 }
      say "a1 a2 b1 b2"
      run()
      local status = application.lines(app:moontide("status", "--json").out)[1]
      assert.same({ 2, 2, app:json("outbox").messages[1].created_at },
        { status.outbox[1].pending, status.outbox[1].parked, status.outbox[1].oldest_at })
      assert.matches("publisher 'hook' has 2 parked messages", status.problems[1])
      app:fails(64, "outbox", "delete")
      assert.equal(1, app:json("outbox", "delete", app:json("outbox").messages[4].id, "--status", "pending").changed)
      assert.matches("2 messages deleted", app:ok("outbox", "delete", "--all"))
      run()
      assert.same({ a = "a2" }, sink:accepted())
    end)

    it("stamps above the stored mark when the clock goes back", function()
      declare(LISTENER, "relay = false")
      app:configure 'outbox = { relay = true }, clock_offset = "1h",'
      say "a1"
      run()
      app:configure "outbox = { relay = true },"
      declare(LISTENER)
      say "a2"
      run(75)
      assert.same({}, sink:accepted())
      app:configure 'outbox = { relay = true }, clock_offset = "2h",'
      run()
      assert.same({ a = "a1 a2" }, sink:accepted())
    end)

    for _, status in ipairs { 200, 413, 500 } do
      it("ignores an answer that comes after another host took the claim: status " .. status, function()
        declare(LISTENER, 'timeout = "5m"')
        sink:answer { a1 = "hang" }
        say "a1"
        local host = app:start("run", "--workers", "0")
        sink:wait(1)
        app.db:command "UPDATE OUTBOX SET claim_token = '0190f6a0-0000-7000-8000-00000000000a'"
        sink:answer { a1 = status }
        say "a2 b1"
        sink:wait(2)
        host:signal "TERM"
        assert.equal(0, host:wait(60).code)
        assert.equal(1, count "status = 'processing'")
        assert.same({ b = "b1" }, sink:accepted())
      end)
    end

    it("counts the timeouts of a message whose key fills the batch #slow", function()
      app:configure "outbox = { relay = true, batch = 2 },"
      declare(LISTENER, 'timeout = "2s"')
      sink:answer { a1 = "hang" }
      say "a1 a2 a3 b1 b2 b3 b4"
      app:start("run", "--workers", "0")
      process.wait_until(function() return count "status = 'parked'" == 1 and count "status = 'published'" == 4 end,
        90, "the other key")
      assert.is_nil(sink:accepted().a)
    end)

    it("calls a Lua function", function()
      app:write("handlers/hook.lua", [[local moontide = require "moontide"
        return { moontide.publisher "hook" { on_park = "continue", to = function(message)
          if message.payload.n == "a1" then error(moontide.permanent "never") end
          if message.payload.n == "a3" then return nil, "disk is full" end
          print("got", message.key, message.payload.n)
        end }, ]] .. LISTENER .. "}")
      say "a1 a2 a3"
      assert.matches("got.-a2.-disk is full", run(75).err)
      assert.same({ 1, 1, 1 }, { count "status = 'parked' AND last_error LIKE '%hook.lua:3: never'",
        count "status = 'published'", count "status = 'pending' AND attempts = 0" })
    end)
  end)

  it("sends the source and headers of the publisher, the route and the message", function()
    declare([[moontide.listener "stage" { source = "event-capture", start = "beginning", on = {
        Said = function(event, ctx) ctx:publish("hook", "Heard", event.payload,
          { headers = { Tier = "{own}" } }) end } },
      moontide.route "feed" { start = "beginning", to = "hook", message_source = "/feed", headers = { tier = "route" },
        map = function(event) return { type = "Mapped", payload = event.payload, headers = { mapped = "yes" } } end }]],
      [[source = "/east", ordering_key = "key",
        headers = { ["event-id"] = "{id}", stamp = "{hlc_text}", tier = "publisher", about = "{{{type}} {key}" }]])
    say "a1"
    app:ok("emit", { stdin = '{"type":"Said","key":"k\\nx: y","payload":{"n":"c"}}' })
    run()
    local got = {}
    for _, request in ipairs(sink:requests()) do got[request.n] = request.headers end
    assert.same({ "/east", got.c["ce-id"], "{own}", "{Heard} k%0Ax: y" },
      { got.c["ce-source"], got.c["event-id"], got.c.tier, got.c.about, got.c["ce-metadata"] })
    assert.matches("^" .. ("%d"):rep(15) .. "%.%d%d%d%d%d$", got.c.stamp)
    assert.same({ "/feed", got.a1["ce-id"], "route", "yes" },
      { got.a1["ce-source"], got.a1["event-id"], got.a1.tier, got.a1.mapped, got.a1.stamp })
    for options, message in pairs {
      ['headers = { ["ce-id"] = "x" }'] = "reserved", ['headers = { a = "{nothing}" }'] = "unknown placeholder",
      ['headers = { a = "b\\n" }'] = "control characters", ['source = "a b"'] = "URI reference",
    } do
      declare(LISTENER, options)
      assert.matches('hook.lua:2: publisher "hook": .*' .. message, app:moontide("check").err)
    end
  end)

  describe("a route", function()
    it("continues past a key that fills the page and always times out #slow", function()
      app:configure "batch = 2,"
      declare(ROUTE:gsub("on_error", 'retry = { attempts = 1, delay = "100ms" }, %0'), 'timeout = "2s"')
      local function dead() return app:ok("dead-letters", "--json"):upper():find "DEAD_LETTER_KEY" end
      sink:answer { a1 = "hang" }
      say "a1 a2 a3"
      app:start("run", "--workers", "0")
      sink:wait(3)
      assert.is_nil(dead())
      say "b1 b2"
      process.wait_until(function() return sink:accepted().b == "b1 b2" end, 60, "the other key")
      process.wait_until(dead, 60, "the dead letter")
      assert.is_nil(sink:accepted().a)
    end)

    it("forwards stored events, and holds the key of a dead letter", function()
      declare(ROUTE)
      sink:answer { a2 = 400 }
      say "a1 a2 b1 a3 b2"
      run()
      assert.same({ a = "a1", b = "b1 b2" }, sink:accepted())
      assert.equal(5, #sink:requests())
      sink:answer {}
      app:ok("dead-letters", "retry", "--all")
      run()
      assert.same({ a = "a1 a2 a3", b = "b1 b2" }, sink:accepted())
      local last = sink:requests()[7]
      assert.same({ '{"n": "a3"}', app:events()[4].id }, { last.body, last.headers["ce-id"] })
      assert.equal(0, app:count "OUTBOX")
    end)
  end)

  for kind, consumer in pairs { ["the relay"] = LISTENER, ["a route"] = ROUTE } do
    describe(kind, function()
      it("spends no attempts on an outage", function()
        declare(consumer)
        sink:answer { ["*"] = 503 }
        say "a1 a2"
        for _ = 1, 3 do assert.matches("publisher 'hook' is unavailable.*503", run(75).err) end
        assert.matches("publisher 'hook' is unavailable", app:moontide("status", "--json").out)
        assert.equal(0, count "attempts > 0" + app:count "CONSUMER_UNDELIVERED_MESSAGES")
        sink:answer {}
        run()
        assert.same({ a = "a1 a2" }, sink:accepted())
      end)

      local function given_up()
        return count "status = 'parked'" + app:count "CONSUMER_UNDELIVERED_MESSAGES WHERE failure_count = 2"
      end

      it("gives up on a message that is forbidden while others are sent", function()
        declare(consumer)
        sink:answer { a1 = 403 }
        say "a1 b1 c1 b2"
        run()
        assert.same({ { b = "b1 b2", c = "c1" }, 1 }, { sink:accepted(), given_up() })
      end)

      it("sends an event that arrives while another key keeps failing", function()
        declare(consumer)
        sink:answer { a1 = 502 }
        say "a1"
        app:start("run", "--workers", "0")
        sink:wait(2)
        say "b1"
        process.wait_until(function() return sink:accepted().b == "b1" end, 90, "the other key")
      end)

      for _, status in ipairs { 403, 502 } do
        it(("gets past many messages that always get %d #slow"):format(status), function()
          declare(consumer)
          local names, answers = {}, {}
          for index = 1, 20 do
            names[index] = ("x"):rep(index) .. 1
            answers[names[index]] = status
          end
          sink:answer(answers)
          say(table.concat(names, " "))
          app:start("run", "--workers", "0")
          sink:wait(20)
          say "b1 b2"
          process.wait_until(function() return sink:accepted().b == "b1 b2" end, 90, "the other key")
          process.wait_until(function() return given_up() == 20 end, 90, "the failures")
        end)
      end

      it("gives up on nothing when a permission is withdrawn in the middle of a batch #slow", function()
        declare(consumer)
        sink:answer { ["*"] = 403, a1 = 204, b1 = 204 }
        say "a1 b1 c1 d1 e1 a2 b2"
        app:start("run", "--workers", "0")
        sink:wait(25)
        assert.equal(0, count "attempts > 1" + app:count "CONSUMER_UNDELIVERED_MESSAGES")
        sink:answer {}
        process.wait_until(function() return sink:accepted().b == "b1 b2" and sink:accepted().e end, 60, "the end")
      end)

      it("is paused by an operator or by 410", function()
        declare(consumer)
        sink:answer { ["*"] = 410 }
        say "a1"
        app:fails(64, "outbox", "pause", "hoko")
        app:ok("outbox", "pause", "hook")
        run()
        assert.same({}, sink:requests())
        app:ok("outbox", "resume", "hook")
        run()
        run()
        assert.equal(1, #sink:requests())
        assert.matches("publisher 'hook' is paused: .*410", app:moontide("status", "--json").out)
        sink:answer {}
        app:ok("outbox", "resume", "hook")
        run()
        assert.same({ a = "a1" }, sink:accepted())
        app:ok "status"
      end)

      it("delays no consumer while the webhook hangs, and survives a reload", function()
        local projection = ', moontide.projection "seen" { on = { Said = function() end } }'
        declare(consumer .. projection, 'timeout = "5m"')
        sink:answer { a1 = "hang" }
        say "a1"
        local host = app:start("run", "--workers", "1")
        sink:wait(1)
        say "a2 b1"
        process.wait_until(function() return app:count "seen" == 2 end, 60, "the projection")
        declare(consumer .. projection, 'timeout = "4m"')
        app:ok "reload"
        sink:wait(3)
        assert.same({ b = "b1" }, sink:accepted())
        sink:answer {}
        sink:wait(4)
        assert.same({ a = "a2", b = "b1" }, sink:accepted())
        host:signal "TERM"
        assert.equal(0, host:wait(60).code)
      end)

      it("sends again after a kill, under the same id #slow", function()
        app:configure("outbox = { relay = true }," .. LEASE)
        declare(consumer, 'timeout = "3s"')
        sink:answer { a1 = "hang" }
        say "a1 a2"
        local host = app:start("run", "--workers", "0")
        sink:wait(1)
        host:signal "KILL"
        host:wait(60)
        sink:answer {}
        run()
        assert.same({ a = "a1 a2" }, sink:accepted())
        assert.equal(sink:requests()[1].headers["ce-id"], sink:requests()[2].headers["ce-id"])
      end)

      it("sends each message once and in order from several hosts #slow", function()
        app:configure 'outbox = { relay = true, batch = 7 }, batch = 20, lease = { rebalance = "100ms" },'
        declare(consumer)
        local names, wanted = {}, {}
        for index = 1, 600 do
          local key = string.char(97 + index % 23)
          names[index] = key .. index
          wanted[key] = (wanted[key] and wanted[key] .. " " or "") .. names[index]
        end
        say(table.concat(names, " "))
        local hosts = {}
        for index = 1, 3 do hosts[index] = app:start("run", "--until-idle") end
        for _, host in ipairs(hosts) do assert.equal(0, host:wait(60).code, host:err()) end
        assert.same(wanted, sink:accepted())
      end)
    end)
  end
end)
