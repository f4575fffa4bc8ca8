-- An inbox in a real host, on Redis.
-- Tags: #wide
local application = require "spec.support.application"
local broker = require "spec.support.broker"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local process = require "spec.support.process"

local function declare(app, options)
  app:write("handlers/in.lua", ('return require("moontide").inbox "in" { %s }'):format(options))
end

local function message(id, body)
  return { headers = { ["event-id"] = id, ["event-type"] = "T" }, body = body or "{}" }
end

describe("the declaration of an inbox", function()
  it("is refused with its file and the reason", function()
    local app = application.new {}
    finally(function() app:close() end)
    for options, reason in pairs {
      [""] = "from", ['from = "kafak:x"'] = "kafka", ['from = "redis:"'] = "from", ['from = "http:"'] = "secret",
      ['from = "http:", secret = "s"'] = "secrets", ['from = "redis:x"'] = "brokers",
      ['from = "redis:x", map = 1'] = "map", ['from = "redis:x", reply_to = "p"'] = "publisher",
      ['from = "http:", secret = "s", signature = "strpe"'] = "stripe",
      ['from = "redis:x", signature = "svix"'] = "HTTP", ['from = "redis:x", renamed_from = "in"'] = "already belongs",
      ['from = "http:", secret = "s", id_header = "x"'] = "id_header",
    } do
      declare(app, options)
      assert.matches("handlers/in.lua:1: .*" .. reason, app:fails(78, "check"))
    end
  end)
end)

dialect.each(function(database)
  describe("an inbox reader", function()
    local server, app, topic

    lazy_setup(function() server = broker.start "redis" end)
    lazy_teardown(function() server:stop() end)

    before_each(function()
      topic = server:new_name()
      app = application.new { database = database, config = server:config() .. 'limits = { payload = "1KiB" },' }
      declare(app, ('from = "redis:%s"'):format(topic))
    end)

    after_each(function() app:close() end)

    local function status() return application.json.decode(app:moontide("status", "--json").out) end

    local function await(field, value)
      process.wait_until(function()
        local actual = status().inboxes[1][field]
        return actual == value or type(actual) == value
      end, 60, field)
    end

    local function start_saga()
      app:write("handlers/saga.lua", [[return require("moontide").saga "wait" {
        source = "event-capture", start = "beginning", id = function() return "one" end, starts = { "Go" },
        on = { Go = function(saga) saga:deadline("late", "1h") end,
          T = function(saga, _, ctx) ctx:emit("Answered") saga:complete() end },
        deadlines = { late = function(saga, _, ctx) ctx:emit("TimedOut") saga:complete() end } }]])
      app:ok("emit", { stdin = '{"type":"Go","payload":{}}' })
      app:ok("run", "--until-idle")
    end

    local function ended_by(event_type)
      return app:count(("EVENT_CAPTURE_RECORDS WHERE event_type = '%s'"):format(event_type))
    end

    it("stores a reply that waited in the broker before its timeout fires", function()
      start_saga()
      server:send(topic, { message "1" })
      app:configure(server:config() .. 'clock_offset = "2h", inbox = { wait = "1h" },')
      app:ok("run", "--until-idle")
      assert.same({ 1, 0 }, { ended_by "Answered", ended_by "TimedOut" })
    end)

    it("lets a deadline fire once it has caught up #slow", function()
      start_saga()
      app:configure(server:config() .. 'clock_offset = "2h", inbox = { wait = "1h" },')
      app:start("run", "--workers", database.one_writer and "1" or "3")
      process.wait_until(function() return ended_by "TimedOut" == 1 end, 60, "the timeout")
    end)

    it("holds a deadline only for inbox.wait while it is paused #slow", function()
      start_saga()
      app:ok("inbox", "pause", "in")
      app:configure(server:config() .. 'clock_offset = "2h", inbox = { wait = "500ms" },')
      assert.matches("has not caught up", app:moontide("run", "--until-idle").err)
      assert.equal(1, ended_by "TimedOut")
    end)

    it("continues past undecodable, oversized and id-less messages, and reports them", function()
      server:send(topic, { message "1", message("2", "<\27>"), message("3", ("1"):rep(2000)), message(), message(),
        message "1", message "4" })
      app:ok("run", "--until-idle")
      app:ok("run", "--until-idle")
      local report = status()
      assert.same({ 2, 1, 4 },
        { report.inboxes[1].stored, report.inboxes[1].duplicate, report.inboxes[1].dead_letters })
      assert.matches("inbox 'in' has 4 dead letters", report.problems[1])
      local shown = app:ok("inbox", "show", app:ok "inbox":match "\n(%S+)")
      assert.matches("event%-id: 2", shown)
      assert.not_matches("\27", shown)
      app:configure(server:config())
      assert.matches("1 dead letter accepted, 3 refused", app:ok("inbox", "retry", "--all"))
      assert.equal(3, app:count "EVENT_CAPTURE_RECORDS")
    end)

    it("reports an outage, recovers from it, and follows a reload", function()
      server:kill()
      assert.matches("inbox 'in' cannot receive", app:fails(75, "run", "--until-idle"))
      await("error", "string")
      local host = app:start "run"
      server:start()
      await("error", require("moontide").null)
      server:send(topic, { message "1" })
      await("stored", 1)
      topic = server:new_name()
      server:send(topic, { message "2" })
      declare(app, ('from = "redis:%s", map = function() end'):format(topic))
      host:signal "HUP"
      await("ignored", 1)
      host:signal "TERM"
      assert.equal(0, host:wait(60).code)
    end)

    it("does not overtake a message that a former reader takes while it waits", function()
      app:ok("run", "--until-idle")
      app:start "run"
      server:send(topic, { message("1", "1") })
      await("stored", 1)
      app:exec("redis-cli", "-u", server.url, { stdin = ([[MULTI
        XADD @ * id 2 type T data 2
        XREADGROUP GROUP moontide-in moontide STREAMS @ >
        XADD @ * id 3 type T data 3
        EXEC]]):gsub("@", topic) .. "\n" })
      await("stored", 3)
      local events = app:events("--topic", "event-capture")
      assert.same({ 1, 2, 3 }, { events[1].payload, events[2].payload, events[3].payload })
    end)

    local function refuse(condition)
      if database.name ~= "sqlite" then
        return app.db:execute(("ALTER TABLE EVENT_CAPTURE_RECORDS ADD CONSTRAINT picky CHECK (NOT (%s))")
          :format(condition:gsub("@", "")))
      end
      app.db:execute(("CREATE TRIGGER picky BEFORE INSERT ON EVENT_CAPTURE_RECORDS WHEN %s"
        .. " BEGIN SELECT RAISE(ABORT, 'picky'); END"):format(condition:gsub("@", "NEW.")))
    end

    it("stores a message that the database refuses as a dead letter, and its neighbours as events", function()
      app:ok("run", "--until-idle")
      refuse "CAST(@payload AS CHAR(20)) LIKE '%bad%'"
      server:send(topic, { message("1", "1"), message("1", "1"), message("2", '"bad"'), message("3", "3") })
      app:ok("run", "--until-idle")
      local events, state = app:events("--topic", "event-capture"), status().inboxes[1]
      assert.same({ 1, 3, 2, 1, 1 },
        { events[1].payload, events[2].payload, state.stored, state.duplicate, state.refused })
      assert.matches("the database refused the event: .*picky", app:json "inbox".dead_letters[1].reason)
    end)

    it("stores no dead letter while the database refuses every event", function()
      app:ok("run", "--until-idle")
      refuse "@payload IS NOT NULL"
      server:send(topic, { message "1", message "2" })
      assert.matches("picky", app:fails(75, "run", "--until-idle"))
      assert.same({}, app:json "inbox".dead_letters)
    end)

    it("reports its lag and its pause in the metrics #slow", function()
      local api = http.serve(app)
      local function gauges(paused, lag)
        local text
        process.wait_until(function()
          text = api:get("/metrics").body
          return text:find(('\nmoontide_inbox_paused{inbox="in"} %d\n'):format(paused), 1, true)
            and text:find(('\nmoontide_inbox_lag{inbox="in"} %d\n'):format(lag), 1, true)
        end, 60, function() return text end)
        assert.matches('\nmoontide_inbox_gaps{inbox="in"} 0\n', text, 1, true)
      end
      gauges(0, 0)
      app:ok("inbox", "pause", "in")
      server:send(topic, { message "1", message "2", message "3" })
      gauges(1, 3)
      app:ok("inbox", "resume", "in")
      gauges(0, 0)
      api:stop()
    end)

    local function declare_as(...)
      local list = {}
      for i, name in ipairs { ... } do
        list[i] = ('require("moontide").inbox %q { from = "redis:%s", group = "moontide-in" }'):format(name, topic)
      end
      app:write("handlers/in.lua", "return {" .. table.concat(list, ",") .. "}")
    end

    it("does not share its source and group with another name until its marks are renamed #slow", function()
      declare_as("in", "new")
      assert.matches("has the same source and group", app:fails(78, "check"))
      declare_as "in"
      server:send(topic, { message "1" })
      app:ok("run", "--until-idle")
      declare_as "new"
      server:send(topic, { message "2" })
      assert.matches("likely%-rename.*with the same group", app:expect(3, "plan").out)
      assert.matches("with the same group", app:fails(3, "run", "--until-idle"))
      app:ok("deploy", "--accept")
      assert.matches("inbox 'in' has read this source", app:fails(75, "run", "--until-idle"))
      assert.matches("inbox 'new' cannot receive", status().problems[1])
      assert.equal(1, app:count "EVENT_CAPTURE_RECORDS")
      app.db:execute "UPDATE MOONTIDE_INBOX_MARKS SET inbox_name = 'new' WHERE inbox_name = 'in'"
      app:ok("run", "--until-idle")
      assert.same({ 2, {} }, { app:count "EVENT_CAPTURE_RECORDS", status().problems })
    end)

    local function rename(name, options)
      app:write("handlers/in.lua",
        ('return require("moontide").inbox %q { from = "redis:%s", %s }'):format(name, topic, options or ""))
    end

    it("continues with its position, ids, dead letters and pause after a rename", function()
      server:send(topic, { message "1", message() })
      app:ok("run", "--until-idle")
      app:ok("inbox", "pause", "in")
      for i, step in ipairs { { "b", 'renamed_from = "in"' }, { "b" }, { "c", 'renamed_from = "b"' }, { "in" } } do
        rename(unpack(step))
        server:send(topic, { message "1", message(tostring(i + 1)) })
        app:moontide("run", "--until-idle")
        assert.equal(i, app:count "EVENT_CAPTURE_RECORDS")
        app:ok("inbox", "resume", step[1])
        app:ok("run", "--until-idle")
        assert.same({ i + 1, i }, { app:count "EVENT_CAPTURE_RECORDS", status().inboxes[1].duplicate })
        assert.equal(step[1], app:json("inbox", "--inbox", step[1]).dead_letters[1].inbox)
        assert.equal(1, app:json("inbox", "retry", "--all").refused)
        app:ok("inbox", "pause", step[1])
      end
    end)

    for remedy, stored in pairs { renamed_from = 1, accept = 2 } do
      it("is refused under a new name that would read its source again, until " .. remedy, function()
        server:send(topic, { message "1" })
        app:ok("run", "--until-idle")
        app:configure((server:config():gsub("redis = (%b{})", "%0, other = %1")))
        rename("b", remedy == "accept" and 'broker = "other"' or "")
        assert.matches("likely%-rename", app:expect(3, "plan").out)
        assert.matches("would store the messages again", app:fails(3, "run", "--until-idle"))
        if remedy == "accept" then app:ok("deploy", "--accept") else rename("b", 'renamed_from = "in"') end
        app:ok("run", "--until-idle")
        assert.same({ stored, {} }, { app:count "EVENT_CAPTURE_RECORDS", status().problems })
        if remedy ~= "accept" then return end
        rename("b", 'renamed_from = "in"')
        assert.matches("has already worked under its own name", app:fails(3, "run", "--until-idle"))
      end)
    end

    it("reads its source again under a new name with renamed_from = false", function()
      server:send(topic, { message "1" })
      app:ok("run", "--until-idle")
      for _, options in ipairs { "", 'renamed_from = false, group = "moontide-in"' } do
        rename("b", options)
        assert.matches("likely%-rename.*renamed_from = false", app:expect(3, "plan").out)
      end
      rename("b", "renamed_from = false")
      app:ok("run", "--until-idle")
      assert.same({ 2, {} }, { app:count "EVENT_CAPTURE_RECORDS", status().problems })
    end)

    it("has its dead letters reported after its declaration is removed #slow", function()
      server:send(topic, { message() })
      app:ok("run", "--until-idle")
      app:write("handlers/in.lua", 'return require("moontide").event_type "T" {}')
      assert.matches("inbox 'in' is not declared but has 1 dead letter;", status().problems[1])
      app:ok("inbox", "delete", "--inbox", "in")
      assert.same({}, status().problems)
    end)

    it("acknowledges nothing while the database refuses the batch", function()
      app:ok("run", "--until-idle")
      app:start("run", "--workers", "0") -- a worker that starts late would refuse the schema
      server:send(topic, { message "1" })
      await("stored", 1)
      app.db:execute "ALTER TABLE MOONTIDE_INBOX RENAME TO away"
      server:send(topic, { message "2" })
      process.wait_until(function() return app:count "MOONTIDE_INBOX_STATE WHERE last_error IS NOT NULL" == 1 end, 60)
      app.db:execute "ALTER TABLE away RENAME TO MOONTIDE_INBOX"
      await("stored", 2)
    end)
  end)
end)
