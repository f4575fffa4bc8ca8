-- A failover to a lagging replica: the database goes back to an earlier copy while the host keeps its memory, and new
-- messages reuse the lost positions.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"
local ledger = require "spec.support.ledger"
local outage = require "spec.support.outage"
local process = require "spec.support.process"
local proxy = require "spec.support.proxy"
local states = require "spec.support.await"
local webhook_sink = require "spec.support.webhook_sink"

local await = outage.await
local CONFIG = 'partitions = 1, reload = { watch = false }, lease = { duration = "10m", heartbeat = "200ms" }, '
local OTHER = { type = "thing.Ignored" }
local OTHER_PROJECTION = [[return require("moontide").projection "other" {
  on = { ["thing.Ignored"] = function(state) state.seen = true end } }]]

local function set_mark(app, topic, position)
  app.db:execute(("UPDATE HIGH_WATER_MARK_STORE SET high_water_mark = %d WHERE topic_name = '%s'")
    :format(position, topic))
end

local function checkpoint(app, topic)
  return tonumber(app.db:value(("SELECT max(position) FROM CONSUMER_CHECKPOINTS WHERE source_name = '%s'")
    :format(topic)))
end

local function finish(app, host)
  host:signal "TERM"
  assert.equal(0, host:wait().code, host:err())
  app:ok("run", "--until-idle")
  assert.same({}, ledger.faults(app))
end

dialect.each(function(database)
  it("the manual's repair of a checkpoint beyond the last position applies each event once", function()
    local app = application.new { database = database }
    finally(function() app:close() end)
    app:write("ledger.sql", ledger.TABLE)
    app:write("handlers/ledger.lua",
      (ledger.HANDLER:gsub("on = {", 'reset = function(ctx) ctx:execute "DELETE FROM ledger" end, on = {')))
    app:append { {}, {} }
    app:ok("run", "--until-idle")
    app:append { {} } -- the checkpoint skips this event
    app.db:execute "UPDATE CONSUMER_CHECKPOINTS SET position = 9"
    local last = app:refuses({ {} }, 3):match "has reached position 9 .* is at (%d+):"
    local manual = process.read_file(folder.source "CHANGELOG.md"):gsub("900", last)
    local list, repair = manual:match "```sql(.-)```.-```sql(.-)```"

    assert.equal("ledger", app.db:value(list))
    app.db:execute(repair)
    app:append { {} }
    app:ok("run", "--until-idle")
    assert.equal(3, ledger.count(app))
    app:ok("rebuild", "ledger")
    app:ok("run", "--until-idle")
    assert.same({}, ledger.faults(app))
  end)
end)

dialect.servers(function(database)
  describe("after commits are lost", function()
    local app

    before_each(function()
      app = application.new { database = database, config = CONFIG }
      ledger.add(app)
    end)

    after_each(function() app:close() end)

    it("a worker that reconnects before its supervisor does not trust the former marks", function()
      app:write("handlers/captured.lua", [[return require("moontide").projection "captured" { source = "event-capture",
        fields = { n = require("moontide").types.integer() }, key = function() return "all" end,
        on = { Seen = function(state) state.n = (state.n or 0) + 1 end } }]])
      local function store(count)
        for _ = 1, count do app:ok("emit", { stdin = '{"type":"Seen","payload":{}}' }) end
        for _ = 1, count do app:append { {} } end
      end
      local function applied(count)
        return ledger.count(app) == count and tonumber(app.db:value "SELECT n FROM captured") == count
      end
      local function start(...) return app:start("run", "--workers", "1", ...) end
      store(1)
      app:ok("run", "--until-idle")
      local restore = outage.copy(app)
      store(3)
      app:ok("run", "--until-idle")
      store(1)
      set_mark(app, "event-store", 5)
      set_mark(app, "event-capture", 5)
      -- Only the supervisor's announcement makes this worker read a mark again.
      app:configure(CONFIG .. 'poll = { max_interval = "1h" }')
      local proxied = proxy.start(app, {})
      local host = start("--database", proxied.url)
      await(host, function() return applied(5) end)

      host:signal "STOP"
      proxied:leave()
      restore()
      store(1)
      set_mark(app, "event-store", 2)
      set_mark(app, "event-capture", 2)
      proxied:come_back()
      await(host, function() return applied(2) end)
      host:signal "CONT"
      assert.same({ 2, 2 }, { checkpoint(app, "event-store"), checkpoint(app, "event-capture") })
      store(1)
      finish(app, host)
      assert.is_true(applied(3))
    end)

    it("a replacement worker registers a lost projection and creates its table", function()
      app:ok("run", "--until-idle")
      local restore = outage.copy(app)
      app:write("handlers/other.lua", OTHER_PROJECTION)
      app:append { OTHER }
      local proxied = proxy.start(app, {})
      local host = states.running(app, "run", "--workers", "1", "--database", proxied.url)
      await(host, function() return app:count "other" == 1 end)

      proxied:leave()
      process.signal(host:worker(), "KILL")
      app.db:execute "DROP TABLE other"
      restore()
      app:append { OTHER }
      proxied:come_back()
      await(host, function() return app:count "CONSUMERS" == 2 and app:count "other" == 1 end)
    end)

    it("a route sends the event that reuses the position and key of one that it has sent", function()
      local sink = webhook_sink(app)
      app:write("handlers/route.lua", ([[local m = require "moontide"
        return { m.publisher "out" { to = %q, timeout = "5m" }, m.route "feed" { to = "out", start = "beginning" } }]])
        :format(sink.url))
      app:ok("run", "--until-idle")
      local restore = outage.copy(app)
      local proxied = proxy.start(app, {})
      sink:answer { ["*"] = "hang" }
      app:append { { payload = '{"n":1}' } }
      local host = app:start("run", "--workers", "0", "--database", proxied.url)
      sink:wait(1)

      proxied:leave()
      restore()
      app:append { { payload = '{"n":2}' } }
      proxied:come_back()
      await(host, function() return ledger.count(app) == 1 end)
      sink:answer {}
      finish(app, host)
      local requests = sink:requests()
      assert.equal("2", tostring(requests[#requests].n))
    end)
  end)
end)

dialect.only("postgres", function()
  describe("after a failover has lost a deployment", function()
    local app, server, restore, host

    before_each(function()
      app = application.new {}
      server = outage.server(app, "postgres", (CONFIG:gsub("heartbeat", 'rebalance = "200ms", %0')))
      app:write("ledger.sql", ledger.TABLE)
      app:write("handlers/ledger.lua", ledger.HANDLER)
      app:append { {}, {} }
      app:ok("run", "--until-idle")
      restore = outage.copy(app)
    end)

    after_each(function() app:close() end)

    local function deploy(file, script)
      app:write(file, script)
      host = states.running(app, "run", "--workers", "0")
    end

    local function fail_over()
      host:signal "STOP"
      server:crash()
      server:start()
      app.db:execute "DROP TABLE IF EXISTS other, typed_said" -- the copy lacks them
      restore()
      app:append { {} }
      host:signal "CONT"
      await(host, function() return (checkpoint(app, "event-store") or 0) >= 3 end)
    end

    it("a host repeats a rename instead of applying the events again", function()
      deploy("handlers/ledger.lua", (ledger.HANDLER:gsub('"ledger" {', '"book" { renamed_from = "ledger",')))
      fail_over()
      assert.equal("book", app.db:value "SELECT max(consumer_name) FROM CONSUMERS")
      finish(app, host)
    end)

    it("a host repeats a rename of a keyed projection too", function()
      local function named(head) return (OTHER_PROJECTION:gsub('"other" {', head .. ' table = "kept",')) end
      app:write("handlers/other.lua", named '"other" {')
      app:ok("run", "--until-idle")
      restore = outage.copy(app)
      deploy("handlers/other.lua", named '"renamed" { renamed_from = "other",')
      fail_over()
      await(host, function() return app:count "CONSUMERS WHERE consumer_name = 'renamed'" == 1 end)
      assert.equal(0, app:count "CONSUMERS WHERE consumer_name = 'other'")
    end)

    it("a host repeats a rename before it gives the former table's name to a new projection", function()
      local EMPTY = 'return require("moontide").projection %s on = { Unused = function() end } }'
      app:write("handlers/other.lua", EMPTY:format '"prior" {')
      app:ok("run", "--until-idle")
      local copy = outage.copy(app)
      function restore()
        app.db:execute "DROP TABLE prior; CREATE TABLE prior (n INT PRIMARY KEY)" -- the copy drops its key by name
        copy()
      end
      app:write("handlers/other.lua", EMPTY:format '"other" { renamed_from = "prior",')
      app:ok("run", "--until-idle")
      deploy("handlers/heir.lua", EMPTY:format '"heir" { table = "prior",')
      fail_over()
      await(host, function() return app:count "CONSUMERS WHERE consumer_name IN ('heir', 'other')" == 2 end)
      assert.same({ 0, 0 }, { app:count "prior", app:count "other" })
    end)

    it("a host repeats the rename of a listener instead of its effects", function()
      local function named(head)
        return ([[return require("moontide").listener %s start = "beginning",
          on = { ["*"] = function(_, ctx) ctx:execute "INSERT INTO effects VALUES (1)" end } }]]):format(head)
      end
      app.db:execute "CREATE TABLE effects (n INTEGER)"
      app:write("handlers/mail.lua", named '"mail" {')
      app:ok("run", "--until-idle")
      restore = outage.copy(app)
      deploy("handlers/mail.lua", named '"post" { renamed_from = "mail",')
      fail_over()
      await(host, function() return app:count "effects" >= 3 end)
      assert.same({ 3, 0 }, { app:count "effects", app:count "CONSUMERS WHERE consumer_name = 'mail'" })
    end)

    it("a host creates the table of a typed event again, and derives the ids of its jobs", function()
      deploy("handlers/said.lua", [[local m = require "moontide"
        return { m.event_type "Said" { store = "typed", fields = { n = m.types.integer() } },
          m.listener "hear" { delivery = "deferred", on = { Said = function() end } } }]])
      fail_over()
      assert.equal(0, app:count "typed_said")
      app:ok("jobs", "pause", "hear")
      app:ok("emit", { stdin = '{"type":"Said","payload":{"n":1}}' })
      local job = app:json("jobs").jobs[1]
      assert.not_equal(job.id, job.delivery_id)
    end)

    it("a host subscribes to a source again whose checkpoints are lost", function()
      local rows = "CONSUMER_CHECKPOINTS WHERE source_name = 'event-capture'"
      deploy("handlers/both.lua", [[return require("moontide").projection "both_topics" {
        source = { "event-store", "event-capture" }, key = function() return "all" end,
        on = { Never = function() end } }]])
      restore = function() app.db:execute("DELETE FROM " .. rows) end
      fail_over()
      await(host, function() return app:count(rows) == 1 end)
    end)

    it("a host registers its schedule again", function()
      deploy("handlers/tick.lua", [[return require("moontide").schedule "tick" { every = "1h", emit = "Tick" }]])
      fail_over()
      await(host, function() return app:count "MOONTIDE_SCHEDULES" == 1 end)
    end)

    it("a host registers a consumer again that was stalled", function()
      deploy("handlers/other.lua", OTHER_PROJECTION)
      local function runs()
        return tonumber(app.db:value "SELECT count(*) FROM PARTITION_MEMBERS WHERE consumer_name = 'other'") > 0
      end
      await(host, runs)
      app.db:execute "DELETE FROM CONSUMER_CHECKPOINTS \z
        WHERE consumer_id IN (SELECT id FROM CONSUMERS WHERE consumer_name = 'other')"
      app:append { OTHER }
      await(host, function() return not runs() end)
      fail_over()
      app:append { OTHER }
      await(host, function() return app:count "CONSUMERS" == 2 and app:count "other" == 1 end)
    end)
  end)

  it("a host behind a pooler does not trust its unsaved progress on another server", function()
    local app = application.new {}
    finally(function() app:close() end)
    local server = outage.server(app, "postgres", CONFIG .. "prepare = false")
    app:write("ledger.sql", ledger.TABLE)
    app:write("handlers/ledger.lua", ledger.HANDLER)
    app:write("handlers/other.lua", [[return require("moontide").projection "other" {
      on = { ["thing.Ignored"] = function(state) state.seen = true end } }]])
    local host = app:start("run", "--workers", "0", "--database", server:pooler "transaction")
    app:append { {} }
    await(host, function() return ledger.count(app) == 1 end)
    local restore = outage.copy(app)
    app:append { OTHER, OTHER }
    await(host, function() return app:count "other" == 1 end)

    -- The pooler keeps the connection only if the host stops between two transactions.
    await(host, function()
      host:signal "STOP"
      if server:value "SELECT count(*) FROM pg_stat_activity WHERE backend_type = 'client backend' \z
        AND state <> 'idle' AND pid <> pg_backend_pid()" == "0" then return true end
      host:signal "CONT"
    end)
    server:crash()
    server:start()
    restore()
    app:append { {}, {}, {} }
    host:signal "CONT"
    await(host, function() return checkpoint(app, "event-store") == 4 end)
    finish(app, host)
  end)

  it("a host registers a projection again that it has rebuilt side by side on the former server", function()
    local app = application.new {}
    finally(function() app:close() end)
    local server = outage.server(app, "postgres", CONFIG)
    app:ok("run", "--until-idle")
    local restore = outage.copy(app)
    app:write("handlers/other.lua", [[return require("moontide").projection "other" {
      on = { ["thing.Ignored"] = function(state) state.seen = true end } }]])
    app:append { OTHER }
    local host = app:start("run", "--workers", "0")
    await(host, function() return checkpoint(app, "event-store") == 1 end)
    app:ok("rebuild", "other", "--side-by-side", "--wait")
    app:append { OTHER }
    await(host, function() return checkpoint(app, "event-store") == 2 end)

    host:signal "STOP"
    server:crash()
    server:start()
    app.db:execute "DROP TABLE other, other__2" -- the copy lacks them
    restore()
    app:append { OTHER, OTHER, OTHER }
    host:signal "CONT"
    await(host, function() return checkpoint(app, "event-store") == 3 end)
    assert.is_true(app:count "other" > 0)
  end)
end)
