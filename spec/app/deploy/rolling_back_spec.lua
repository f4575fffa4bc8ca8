-- A rollback by restarts: older scripts deploy themselves when the newer hosts have gone.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"

local CONFIG = 'partitions = 4, reload = { watch = false }, poll = { max_interval = "20ms" }, '
  .. 'lease = { duration = "3s", heartbeat = "200ms", rebalance = "200ms" }'

-- Without a record of the passed events, a listener waits for a restarted old host.
local UNRECORDED = CONFIG .. ", deploy = { keep_missed = 0 }"

local PRELUDE = [[local m = require "moontide"
  local function note(e, ctx) ctx:execute("INSERT INTO seen VALUES (?, ?)", e.key, e.type) end
]]

local function listener(on, options)
  return ('return m.listener "c" { start = "beginning", tables = "seen.sql", on = { %s },\n%s\n}')
    :format(on, options or "")
end

local PAID, BOTH = listener "Paid = note", listener "Paid = note, Refunded = note"

dialect.each(function(database)
  describe("a rolling rollback", function()
    local app, hosts

    before_each(function() app, hosts = application.new { database = database, config = CONFIG }, {} end)
    after_each(function() app:close() end)

    local function wait(condition)
      process.wait_until(condition, 60, function()
        local logs = {}
        for name, host in pairs(hosts) do logs[#logs + 1] = name .. ":\n" .. host:err() end
        return table.concat(logs, "\n")
      end)
    end

    local function await_log(name, text) wait(function() return hosts[name]:err():find(text, 1, true) end) end
    local function seen(what) return app:count(("seen WHERE what = '%s'"):format(what)) end
    local function await_seen(what, count) wait(function() return seen(what) == count end) end
    local function on(name, ...) return "--config", name .. "/moontide.conf.lua", ... end

    local function write(name, script)
      app:write(name .. "/handlers/c.lua", PRELUDE .. script)
      app:write(name .. "/seen.sql", "CREATE TABLE IF NOT EXISTS seen (who VARCHAR(20), what VARCHAR(20));")
      app:write(name .. "/moontide.conf.lua", app:read "moontide.conf.lua")
    end

    local function start(name, script)
      if script then write(name, script) end
      hosts[name] = await.running(app, on(name, "run", "--workers", "1"))
    end

    local function stop(name, signal)
      hosts[name]:signal(signal or "TERM")
      hosts[name]:wait(30)
    end

    local function append(...)
      local events = {}
      for i = 1, 8 do
        for _, name in ipairs { ... } do events[#events + 1] = { aggregate_id = "k" .. i, type = name } end
      end
      app:append(events)
    end

    local function roll_out(older, newer)
      write("old", older)
      app:ok(on("old", "run", "--until-idle"))
      start("new", newer)
      wait(function() return app:count "SCRIPT_VERSIONS WHERE outcome = 'LIVE'" == 1 end)
    end

    it("follows a killed host, although the old host's worker was replaced", function()
      roll_out(PAID, BOTH)
      start "old"
      process.signal(hosts.old:worker(), "KILL")
      stop("new", "KILL")
      append("Refunded", "Paid")
      await_seen("Paid", 8)
      assert.matches("rolled back to this host's scripts", hosts.old:err())
    end)

    describe("with deploy.abandon_after", function()
      local function abandon_after(time) app:configure(CONFIG .. (", deploy = { abandon_after = %q }"):format(time)) end
      local function status() return app:moontide(on("old", "status")).out end

      it("ends a withdrawn canary on all old hosts, and keeps the missed events", function()
        abandon_after "1s"
        start("old", PAID)
        start("second", PAID)
        start("new", BOTH)
        stop "new"
        append("Refunded", "Paid")
        await_seen("Paid", 8)
        wait(function()
          return (hosts.old:err() .. hosts.second:err()):find "rolled back .* no host for deploy.abandon_after"
        end)
        wait(function() return app:count "(SELECT DISTINCT instance_id FROM PARTITION_OWNERSHIP) AS owners" == 2 end)
        start "new"
        wait(function() return app:count "CONSUMER_UNDELIVERED_MESSAGES" == 8 end)
        assert.same({ 8, 0 }, { seen "Paid", seen "Refunded" })
      end)

      -- An unrelated host serves as a clock, because it goes back after a shorter silence.
      local function outlast_silence()
        local function other(script)
          return (script:gsub('"c"', '"d"'):gsub("Paid", "Sent"):gsub("Refunded", "Lost"))
        end
        start("clock", other(PAID))
        start("tick", other(BOTH))
        stop "tick"
        append "Lost"
        await_log("clock", "rolled back")
      end

      it("waits while a newer host with --workers 0 runs no consumer of the old scripts #slow", function()
        abandon_after "1s"
        for _, name in ipairs { "old", "new" } do
          app:write(name .. "/handlers/shared.lua",
            PRELUDE .. 'return m.listener "shared" { start = "now", on = { Never = note } }')
        end
        start("old", PAID)
        write("new", (PAID:gsub('"c"', '"taker"'):gsub("beginning", "now")))
        hosts.new = await.running(app, on("new", "run", "--workers", "0"))
        await_log("old", "has stopped")
        outlast_silence()
        assert.not_matches("rolled back", hosts.old:err())
        stop("new", "KILL")
        await_log("old", "rolled back")
        append "Paid"
        await_seen("Paid", 8)
      end)

      if database.name ~= "sqlite" then return end

      it("stays with the newer scripts while no consumer waits for them #slow", function()
        abandon_after "1s"
        start("old", PAID)
        start("new", BOTH)
        stop "new"
        append "Paid"
        await_seen("Paid", 8)
        outlast_silence()
        assert.not_matches("rolled back", hosts.old:err())
        append("Refunded", "Paid")
        await_seen("Paid", 16)
      end)

      for time, remedy in pairs { none = "set deploy.abandon_after", ["1h"] = "after deploy.abandon_after" } do
        it(("= %q names the setting in status, and waits for the canary #slow"):format(time), function()
          abandon_after(time)
          start("old", PAID)
          start("new", BOTH)
          stop "new"
          append "Refunded"
          wait(function() return status():find("listener 'c' has stopped: .*" .. remedy) end)
          start "new"
          await_seen("Refunded", 8)
        end)
      end
    end)

    it("retries a listener that the newer scripts have halted #slow", function()
      local HALTS = 'on_error = "halt", retry = { attempts = 1 }'
      roll_out(listener("Paid = note", HALTS), listener("Paid = function() error 'bug' end", HALTS))
      append "Paid"
      wait(function() return app:count "CONSUMERS WHERE state = 'HALTED'" == 1 end)
      start "old"
      stop "new"
      await_seen("Paid", 8)
    end)

    it("gathers the partitions in one newer host before the former key returns", function()
      local function owners()
        return app.db:value "SELECT count(DISTINCT instance_id) FROM PARTITION_OWNERSHIP WHERE consumer_name = 'c'"
      end
      local newer = listener("Paid = note", 'key = function() return "b" end')
      roll_out(listener("Paid = note", 'key = function() return "a" end'), newer)
      start("second", newer)
      wait(function() return owners() == "2" end)
      start "old"
      wait(function() return owners() == "1" end)
    end)

    it("reports a refusal, and tries again", function()
      roll_out(listener("Paid = note", 'key = function() return "a" end'),
        listener("Paid = note", 'key = function() return "b" end'))
      append "Paid"
      await.position(hosts.new, app.db, 8)
      start "old"
      app:ok(on("new", "pause", "c"))
      app.db:execute "UPDATE CONSUMER_CHECKPOINTS SET position = 0 WHERE partition_no = 0"
      stop("new", "KILL")
      wait(function() return app:moontide(on("old", "status")).out:find "cannot be deployed yet.*new key function" end)
      app.db:execute "UPDATE CONSUMER_CHECKPOINTS SET position = 8"
      await_log("old", "rolled back")
      app:ok(on("old", "resume", "c"))
      append "Paid"
      await_seen("Paid", 16)
    end)

    it("makes scripts the newest again when they return after a reload has withdrawn them", function()
      start("old", PAID)
      start("new", BOTH)
      stop "new"
      app:ok(on("old", "reload"))
      start "new"
      append("Refunded", "Paid")
      await_seen("Paid", 8)
      assert.equal(8, seen "Refunded")
      assert.not_matches("later scripts have been deployed", hosts.new:err())
    end)

    for _, case in ipairs {
      { "until the rollback", 8, function() stop "new" end },
      { "until reload --accept #slow", 8, function() app:ok(on("old", "reload", "--accept")) end },
      { "only while the old host lives", 0, function() stop "old" end },
      { "only until the old host is updated", 0, function()
        write("old", PAID)
        app:ok(on("old", "reload"))
      end },
    } do
      it("keeps the events of a restored handler " .. case[1], function()
        app:configure(UNRECORDED)
        roll_out(BOTH, PAID)
        start "old"
        append("Refunded", "Paid")
        await_log("new", "waits before position 1,")
        case[3]()
        await_seen("Paid", 8)
        assert.equal(case[2], seen "Refunded")
      end)
    end

    local function await_letters(count)
      wait(function() return app:count "CONSUMER_UNDELIVERED_MESSAGES WHERE status = 'DEAD_LETTER'" == count end)
    end

    it("lets a listener continue beside a restarted old host, and makes dead letters of what it has passed", function()
      roll_out(BOTH, PAID)
      start "old"
      append("Refunded", "Paid")
      await_seen("Paid", 8)
      stop "new"
      await_letters(8)
      assert.equal(0, seen "Refunded")
    end)

    for name, case in pairs {
      ["a named type"] = { BOTH },
      ['a type of "*" #slow'] = { listener '["*"] = note', "--type", "Refunded" },
    } do
      it("records the events that follow discard-missed, without a poll of the old host: " .. name, function()
        app:configure((CONFIG:gsub('"3s"', '"60s"')))
        roll_out(case[1], PAID)
        start "old"
        append("Refunded", "Paid")
        await_seen("Paid", 8)
        process.signal(hosts.old:worker(), "STOP")
        local ok, problem = pcall(function()
          app:ok(on("new", "discard-missed", "c", unpack(case, 2)))
          append("Refunded", "Paid")
          await_seen("Paid", 16)
        end)
        process.signal(hosts.old:worker(), "CONT")
        assert(ok, problem)
        stop "new"
        stop "old"
        app:ok(on("old", "run", "--until-idle"))
        assert.same({ 8, 8 }, { app:count "CONSUMER_UNDELIVERED_MESSAGES",
          app:count "CONSUMER_UNDELIVERED_MESSAGES WHERE status = 'DEAD_LETTER' AND message_position > 16" })
      end)
    end

    it("keeps that record for as long as the restarted host runs #slow", function()
      local function recorded_at()
        return tonumber(app.db:value("SELECT value FROM MOONTIDE_STATE WHERE kind = 'passed-type'"):match "@(%d+)")
      end
      app:configure(CONFIG .. ', deploy = { keep_missed = "30s" }')
      roll_out(BOTH, PAID)
      local removed_at = recorded_at()
      start "old"
      local started_at = recorded_at()
      assert.is_true(started_at > removed_at)
      wait(function() return recorded_at() > started_at end)
    end)

    it("lets a listener with another key function wait for that host #slow", function()
      roll_out(BOTH, listener("Paid = note", "key = function(e) return 'other' .. e.key end"))
      start "old"
      append("Refunded", "Paid")
      await_log("new", "waits before position 1,")
      stop "new"
      await_seen("Refunded", 8)
    end)

    it("keeps those events after the newer host has restarted #slow", function()
      app:configure((UNRECORDED:gsub('"3s"', '"60s"')))
      roll_out(BOTH, PAID)
      start "old"
      stop "new"
      await_log("old", "continuing with this host's code")
      start "new"
      append("Refunded", "Paid")
      await_log("new", "waits before position 1,")
      assert.equal(0, app:count "seen")
    end)

    it("lets no deadline overtake a reply that is stored behind such an event", function()
      local function saga(more)
        return ([[return { m.listener "tables" { start = "now", tables = "seen.sql", on = { Never = note } },
          m.saga "c" { start = "beginning", starts = { "Placed" },
            id = function(e) return e.key end,
            deadlines = { late = function(s, _, ctx) note({ key = s.id, type = "late" }, ctx) end },
            on = { Placed = function(s) s:deadline("late", "10ms") end,
              Paid = function(s, e, ctx) note(e, ctx) s:complete() end, %s } } }]]):format(more)
      end
      roll_out(saga "Noted = function() end", saga "")
      start "old"
      append("Placed", "Noted", "Paid")
      await_log("new", "waits before position 2,")
      stop "old"
      await_seen("Paid", 8)
      assert.equal(0, seen "late")
    end)

    local function with_taker(options)
      return ('return { %s, m.listener "d" { start = "now", on = { Refunded = note }, %s } }')
        :format(PAID:match "^return (.*)", options)
    end

    it("reserves a type that has moved for only some aggregates", function()
      app:configure(UNRECORDED)
      roll_out(BOTH, with_taker 'aggregates = { "invoice" }')
      start "old"
      append("Refunded", "Paid")
      app:append { { aggregate_type = "invoice", aggregate_id = "i", type = "Refunded" } }
      await_seen("Refunded", 1)
      wait(function() return seen "Paid" > 0 or hosts.new:err():find "waits before position 1," end)
      assert.equal(0, seen "Paid")
      stop "new"
      await_seen("Paid", 8)
      stop "old"
      app:ok(on("old", "run", "--until-idle"))
      assert.equal(9, seen "Refunded")
    end)

    it("reserves no type that has moved for all aggregates #slow", function()
      roll_out(BOTH, with_taker "")
      start "old"
      append("Refunded", "Paid")
      await_seen("Paid", 8)
      await_seen("Refunded", 8)
    end)

    it("is named by status as the cause of such a wait #slow", function()
      app:configure(UNRECORDED)
      roll_out(BOTH, PAID)
      start "old"
      append("Refunded", "Paid")
      wait(function() return app:moontide(on("new", "status")).out:find "such as 'Refunded'.*restarted host" end)
    end)

    it("waits neither for an old host that has not restarted, nor for a run until idle", function()
      start("old", BOTH)
      start("new", PAID)
      app:moontide(on("old", "run", "--until-idle"))
      append("Refunded", "Paid")
      await_seen("Paid", 8)
      assert.equal(0, seen "Refunded")
    end)

    local function saga(names, handlers)
      local steps = names:gsub("%a+",
        '{ name = "%0", to = "out", command = "Do", succeeds = "Done_%0", timeout = "1h", compensate = false },')
      return ([[return { m.publisher "out" { to = "stdout:" },
        m.listener "tables" { start = "now", tables = "seen.sql", on = { Never = note } },
        m.saga "c" { start = "beginning", starts = { "Paid" },
          id = function(e) return e.key end,
          steps = { %s }, %s } }]]):format(steps, handlers or "")
    end

    local ADDED = "on = { Noted = function(_, e, ctx) note(e, ctx) end }"
    local LONGEST_STALL = 4000 -- milliseconds

    local function start_sagas()
      append "Paid"
      wait(function() return app:count "SAGA_INSTANCES" == 8 end)
    end

    local function remove_needed_step()
      start("old", saga "charge ship")
      start_sagas()
      start("new", saga("ship", ADDED))
      await_log("old", "continuing with this host's code")
    end

    it("keeps a saga's added type while the newer scripts lack a needed step #slow", function()
      remove_needed_step()
      append "Noted"
      process.pause(2 * LONGEST_STALL + 1000) -- one retry to notice the adoption, and one to undo it
      assert.not_matches("earlier scripts owned it", hosts.new:err())
      await_log("old", "has stopped")
      write("new", saga("charge ship", ADDED))
      app:ok(on("new", "reload"))
      await_seen("Noted", 8)
    end)

    it("does not take a restart of those scripts for a rollback of the step", function()
      remove_needed_step()
      stop "new"
      stop "old"
      append("Done_charge", "Done_ship")
      assert.matches("step 'charge' .* is no longer declared", app:moontide(on("new", "run", "--until-idle")).err)
      app:ok(on("old", "run", "--until-idle"))
      assert.equal(0, app:count "CONSUMER_UNDELIVERED_MESSAGES")
      assert.equal(8, select(2, app:ok(on("old", "sagas", "list", "c", "--state", "completed")):gsub("k%d", "")))
    end)

    it("gives a saga to the newer scripts once no saga needs the step that they lack", function()
      local function sent(step) return app:count(("SAGA_STEPS WHERE step_name = '%s'"):format(step)) end
      start("old", saga "greet charge")
      start_sagas()
      start("new", saga "charge")
      await_log("new", "is no longer declared")
      append "Done_greet"
      await_log("new", "continuing with this host's code")
      for i = 9, 16 do app:append { { aggregate_id = "k" .. i, type = "Paid" } } end
      wait(function() return app:count "SAGA_INSTANCES" == 16 end)
      assert.same({ 8, 16 }, { sent "greet", sent "charge" })
    end)

    it("takes a saga back from stalled scripts with a reload", function()
      start("old", saga "greet charge")
      start_sagas()
      start("new", saga "charge")
      await_log("new", "is no longer declared")
      assert.matches("nothing has changed", app:ok(on("new", "reload", "--accept")))
      assert.matches("took back .* %(and 1 more%)", app:ok(on("old", "reload", "--accept")))
      assert.matches("nothing has changed", app:ok(on("old", "reload")))
    end)

    for name, takes_over in pairs { ["stays stalled"] = false, ["takes over later"] = true } do
      it("repeats no event that the newer host handled during a rollback that " .. name, function()
        start("old", saga "charge")
        start("new", (saga("greet charge", ADDED):gsub("false", '{ command = "Undo", succeeds = "Undone" }', 1)))
        start_sagas()
        app:ok(on("old", "reload", "--accept"))
        append "Noted"
        await_seen("Noted", 8)
        assert.not_matches("passed events", app:moontide(on("old", "status")).out)
        if takes_over then
          append("Done_greet", "Done_charge")
          await_log("old", "no saga needs a removed step")
          app:append { { aggregate_id = "k9", type = "Paid" }, { aggregate_id = "k9", type = "Noted" } }
          await.position(hosts.old, app.db, 34)
        end
        stop "new"
        stop "old"
        app:ok(on("new", "run", "--until-idle"))
        assert.equal(8, seen "Noted")
        assert.equal(takes_over and 1 or 0, app:count "CONSUMER_UNDELIVERED_MESSAGES")
      end)
    end

    it("does not take the return of the awaited scripts for a rollback", function()
      start("old", listener "Paid = note, Cancelled = note")
      start("new", BOTH)
      stop "new"
      await_log("old", "continuing with this host's code")
      write("other", PAID)
      assert.matches("become dead letters", app:moontide(on("other", "plan")).out)
      assert.not_matches("become dead letters", app:ok(on("new", "plan")))
    end)

    for name, scripts in pairs {
      ["a renamed step"] = { (saga("greet charge"):gsub('"greet"', '"wave"')) },
      ["a replaced step"] = { saga "wave charge" },
      ["a step whose reply had a handler"] = { saga("charge", "on = { Done_greet = function() end }") },
      ["a step that returns under another name"] = { saga "charge", (saga("greet charge"):gsub('"greet"', '"wave"')) },
    } do
      it("loses no reply to " .. name, function()
        write("old", scripts[1])
        write("new", saga "greet charge")
        app:ok(on("old", "run", "--until-idle"))
        append "Paid"
        app:ok(on("new", "run", "--until-idle"))
        if scripts[2] then
          app:ok(on("old", "run", "--until-idle"))
          write("old", scripts[2])
        end
        append("Done_greet", "Done_charge")
        assert.matches("would stall: step 'greet'", app:moontide(on("old", "plan")).out)
        assert.matches("step 'greet' .* is no longer declared", app:moontide(on("old", "run", "--until-idle")).err)
        app:ok(on("new", "run", "--until-idle"))
        assert.equal(0, app:count "CONSUMER_UNDELIVERED_MESSAGES")
        assert.equal(8, select(2, app:ok(on("new", "sagas", "list", "c", "--outcome", "completed")):gsub("k%d", "")))
      end)
    end

    it("suspends an added step when the old host restarts, and adopts no saga before that #slow", function()
      start("old", saga "charge")
      start("new", saga "greet charge")
      start_sagas()
      stop "new"
      wait(function() return hosts.old:err():find "has stopped[^\n]*consumer=c" end)
      stop "old"
      app:append { { aggregate_id = "k9", type = "Paid" } }
      app:ok(on("old", "run", "--until-idle"))
      assert.equal(9, app:count "SAGA_INSTANCES")
      assert.matches("8 sagas await the step 'greet'", app:moontide(on("old", "status")).out)
    end)
  end)
end)
