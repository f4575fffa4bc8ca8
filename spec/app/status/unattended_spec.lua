-- Due jobs and messages are a problem if none is attempted, but not while they wait for a reason.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local webhook = require "spec.support.webhook_sink"

dialect.each(function(database)
  local app, relay, service

  local function at(offset)
    app:configure(([[clock_offset = %q, workers = 1, outbox = { relay = %s, batch = 1 },
      http = { allow = { %q }, timeout = "5m" },]]):format(offset, relay, service))
  end

  local function kinds(offset)
    if offset then at(offset) end
    local list = {}
    for i, finding in ipairs(app:json("status").findings) do list[i] = finding.kind end
    return table.concat(list, " ")
  end

  local function run() return app:moontide("run", "--until-idle") end

  local function declare(declarations)
    app:write("handlers/a.lua", [[local m = require "moontide"
      return { m.event_type "Due" { store = "typed", fields = { n = m.types.text() } }, ]] .. declarations .. " }")
    at "0s"
    app:ok("run", "--until-idle")
  end

  local function emit(names, more)
    local lines = names:gsub("(%S+) ?", '{"type":"Due","key":"k","payload":{"n":"%1"}' .. (more or "") .. "}\n")
    app:ok("emit", { stdin = lines })
  end

  -- Polls the status of a running host until no row of the backlog is left.
  local function drains_healthily(backlog)
    await.state(await.running(app, "run"), "an empty backlog", function()
      assert.equal("", kinds())
      return app.db:value("SELECT count(*) FROM " .. backlog) == "0"
    end)
  end

  before_each(function() app, relay, service = application.new { database = database }, true, "127.0.0.1" end)
  after_each(function() app:close() end)

  describe("jobs", function()
    local function listen(options, body)
      declare(([[m.listener "mail" { delivery = "deferred", retry = { attempts = 3, delay = "1h", max_delay = "1h" }, %s
        on = { Due = function(event, ctx) assert(event.payload.n ~= "bad"); %s end } }]]):format(options, body or ""))
    end

    it("are a problem after 30 seconds without a host, unless they are paused", function()
      listen ""
      emit "a b"
      assert.same({ "", "jobs_overdue" }, { kinds(), kinds "31s" })
      assert.matches("listener 'mail' has due jobs, but none was attempted.*start a host.*reconnect", app:ok "status")
      app:ok("jobs", "pause", "mail")
      assert.equal("jobs_paused", kinds())
      app:ok("jobs", "resume", "mail")
      run()
      assert.equal("", kinds "1d")
    end)

    it("may wait for a rate", function()
      listen 'rate = "1/h",'
      emit "a b"
      await.value(await.running(app, "run"), app.db, "SELECT count(*) FROM MOONTIDE_JOBS WHERE status = 'done'", "1")
      assert.equal("", kinds "50m")
    end)

    it("may wait for a retry, and for their key", function()
      listen "ordered = true,"
      emit "bad b"
      run()
      assert.same({ "", "jobs_overdue" }, { kinds "5m", kinds "3h" })
    end)

    it("may wait for their time", function()
      listen ""
      emit("a", ',"after":"1h"')
      assert.same({ "", "jobs_overdue" }, { kinds "50m", kinds "61m" })
    end)

    it("may be old if another job was just attempted", function()
      listen ""
      for _, name in ipairs { "a", "bad" } do
        app.db:execute "DELETE FROM MOONTIDE_JOBS"
        at "0s"
        emit(name)
        run()
        at "-1h"
        emit "old"
        assert.same({ "", "jobs_overdue" }, { kinds "0s", kinds "1m" })
      end
    end)

    it("may wait for a listener with a lower priority number, while that one attempts its jobs", function()
      local function listeners(priority)
        return ([[m.listener "urgent" { delivery = "deferred", retry = { attempts = 3, delay = "1h", max_delay = "1h" },
            on = { Due = function() error "later" end } },
          m.event_type "Digest" { store = "typed", fields = { n = m.types.text() } },
          m.listener "digest" { delivery = "deferred", priority = %d, on = { Digest = function() end } }]])
          :format(priority)
      end
      for priority, expected in pairs { [10] = "", [0] = "jobs_overdue", [-10] = "jobs_overdue" } do
        declare(listeners(priority))
        emit "a"
        run()
        at "-1h"
        app:ok("emit", { stdin = '{"type":"Digest","payload":{"n":"a"}}\n' })
        assert.equal(expected, kinds "0s")
        assert.equal(priority == 10, app:ok("status"):find "note: listener 'digest'.*priority.*'urgent'" ~= nil)
        assert.equal("jobs_overdue", kinds "1m")
        app.db:execute "DELETE FROM MOONTIDE_JOBS"
      end
    end)

    it("may wait for a concurrency limit, until the host dies #slow", function()
      local sink = webhook(app)
      sink:answer { ["*"] = "hang" }
      service = sink.url:match "[^/]+$"
      listen("concurrency = 1,", ("ctx:http { method = 'POST', url = %q, json = event.payload }"):format(sink.url))
      emit "a b"
      at "1h"
      local host = await.running(app, "run")
      sink:wait(1)
      assert.equal("", kinds())
      await.frozen(host, app.db)
      assert.equal("jobs_overdue", kinds "2h")
    end)

    it("may drain an old backlog #slow", function()
      listen "concurrency = 1,"
      emit(("a "):rep(1000))
      at "1h"
      drains_healthily "MOONTIDE_JOBS WHERE status <> 'done'"
    end)
  end)

  describe("messages", function()
    local function publish(options)
      declare(([[m.publisher "out" { %s }, m.listener "stage" { delivery = "sync", on = { Due = function(event, ctx)
        ctx:publish("out", "Sent", event.payload,
          { ordering_key = "k", after = event.payload.n == "late" and "1h" or nil })
      end } }]]):format(options))
    end

    it("are a problem after 30 seconds, unless they are paused or another relay sends them", function()
      publish 'to = "stdout:"'
      emit "a b"
      assert.same({ "", "outbox_overdue" }, { kinds(), kinds "31s" })
      app:ok("outbox", "pause", "out")
      assert.equal("", kinds())
      app:ok("outbox", "resume", "out")
      relay = false
      assert.equal("", kinds "1h")
      relay = true
      publish 'to = "stdout:", relay = false'
      assert.same({ "", 2 }, { kinds "1h", app:json("status").outbox[1].pending })
    end)

    it("may wait for their time", function()
      publish 'to = "stdout:"'
      emit "late"
      assert.same({ "", "outbox_overdue" }, { kinds "50m", kinds "61m" })
    end)

    it("may be old if another message was just sent", function()
      publish 'to = "stdout:"'
      emit "a"
      run()
      at "-1h"
      emit "old"
      assert.same({ "", "outbox_overdue" }, { kinds "0s", kinds "1m" })
    end)

    it("may wait for a retry, and for their key", function()
      local sink = webhook(app)
      sink:answer { a = 400 }
      publish(('to = %q, retry = { attempts = 2, delay = "1h", max_delay = "1h" }'):format(sink.url))
      emit "a b"
      run()
      assert.same({ "", "outbox_overdue" }, { kinds "5m", kinds "3h" })
      run()
      assert.equal("parked", kinds "4h")
    end)

    it("may drain an old backlog #slow", function()
      publish 'to = "stdout:"'
      emit(("a "):rep(1000))
      at "1h"
      drains_healthily "OUTBOX WHERE status <> 'published'"
    end)

    it("of another program are a problem while no host relays them #slow", function()
      local sink = webhook(app)
      sink:answer { a = "hang" }
      app.db:command [[CREATE TABLE legacy (id BIGINT PRIMARY KEY, event_id CHAR(36), aggregate_type VARCHAR(9),
        aggregate_id INT, type VARCHAR(9), payload VARCHAR(99), created_at TIMESTAMP NULL, sent_at TIMESTAMP NULL)]]
      declare(([[m.publisher "out" { to = %q, timeout = "1m" },
        m.outbox "shop" { table = "legacy", layout = "sent_at", to = "out" }]]):format(sink.url))
      app.db:execute [[INSERT INTO legacy VALUES
        (1, '0190f6a0-0000-7000-8000-000000000001', 'x', 1, 'T', '{"n":"a"}', '2020-01-01 10:00:00', NULL)]]
      assert.equal("foreign_overdue", kinds())
      await.running(app, "run")
      sink:wait(1)
      assert.equal("", kinds())
    end)
  end)
end)
