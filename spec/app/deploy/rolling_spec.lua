-- Rolling deployments: the newest scripts own a consumer, and other hosts release it.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local process = require "spec.support.process"

local CONFIG = 'partitions = 4, reload = { watch = false }, poll = { max_interval = "20ms" }, '
  .. 'lease = { duration = "20s", heartbeat = "200ms", rebalance = "200ms" }'

local function handlers(types, handler)
  local list = {}
  for i, name in ipairs(types) do list[i] = name .. " = " .. handler end
  return table.concat(list, ", ")
end

local NOTE = 'local function note(e, ctx) ctx:execute("INSERT INTO seen VALUES (?, ?)", e.key, e.type) end\n'

local function listener(...)
  return NOTE .. ('return m.listener "c" { start = "beginning", tables = "seen.sql", on = { %s } }')
    :format(handlers({ ... }, "note"))
end

local function saga(...)
  return NOTE .. ([[return { m.listener "tables" { start = "now", tables = "seen.sql",
      on = { Never = function() end } },
    m.saga "c" { id = m.by "id", starts = { "%s" }, on = { %s } } }]])
    :format(table.concat({ ... }, '", "'), handlers({ ... }, "function(_, e, ctx) note(e, ctx) end"))
end

local function projection(options, ...)
  return ([[local function count(s) s.n = s.n + 1 end
    return m.projection "c" { table = "totals", initial = function() return { n = 0 } end, %s, on = { %s } }]])
    :format(options, handlers({ ... }, "count"))
end

local FIELDS = "fields = { n = m.types.integer() }"

dialect.each(function(database)
  describe("a rolling deployment", function()
    local app, hosts
    local WORKERS = database.one_writer and 1 or 2

    before_each(function()
      app, hosts = application.new { database = database, config = CONFIG }, {}
    end)

    after_each(function() app:close() end)

    local function logs()
      local texts = {}
      for name, host in pairs(hosts) do texts[#texts + 1] = name .. ":\n" .. host:err() end
      return table.concat(texts, "\n")
    end

    local function wait(condition) process.wait_until(condition, 30, logs) end

    local function number(sql) return tonumber(app.db:value(sql)) end

    -- Each host has a folder of its own, beside the shared configuration.
    local function write(name, script)
      app:write(name .. "/handlers/c.lua", 'local m = require "moontide"\n' .. script)
      app:write(name .. "/seen.sql", "CREATE TABLE IF NOT EXISTS seen (who VARCHAR(20), what VARCHAR(20));")
      app:write(name .. "/moontide.conf.lua", app:read "moontide.conf.lua")
    end

    local function on(name, ...) return "--config", name .. "/moontide.conf.lua", ... end

    local function start(name, script, workers)
      if script then write(name, script) end
      hosts[name] = await.running(app, on(name, "run", "--workers", workers or "1"))
    end

    local function stop(name)
      hosts[name]:signal "TERM"
      assert.equal(0, hosts[name]:wait(30).code, logs())
    end

    local function await_owners(count)
      wait(function()
        return number "SELECT count(DISTINCT instance_id) FROM PARTITION_OWNERSHIP WHERE consumer_name = 'c'" == count
      end)
    end

    local function append(...)
      local events = {}
      for i = 1, 20 do
        for _, name in ipairs { ... } do
          events[#events + 1] = { aggregate_id = "k" .. i, type = name, payload = ('{"id":"k%d"}'):format(i) }
        end
      end
      app:append(events)
    end

    local function await_seen(what, count)
      wait(function() return number(("SELECT count(*) FROM seen WHERE what = '%s'"):format(what)) == count end)
    end

    local function await_total(total)
      wait(function() return number "SELECT coalesce(sum(n), 0) FROM totals" == total end)
    end

    for kind, declare in pairs { listener = listener, ["saga #slow"] = saga } do
      it("lets no old host skip the new event type of a " .. kind, function()
        start("old", declare "Paid")
        await_owners(1)
        start("new", declare("Paid", "Refunded"))
        append("Refunded", "Paid")
        await_seen("Paid", 20)
        assert.equal(20, number "SELECT count(*) FROM seen WHERE what = 'Refunded'")
        assert.matches("level=warn[^\n]*from a later deployment", hosts.old:err())
      end)
    end

    -- The old host passes these events without a transaction, so only its next poll of the leases stops it.
    it("lets no old host save its progress past the new event type at the handover", function()
      write("new", listener("Paid", "Refunded"))
      app:configure((CONFIG:gsub('rebalance = "200ms"', 'rebalance = "48s"'))) -- the first pause is 3 seconds
      start("old", listener "Paid")
      start "new"
      append "Refunded"
      await.position(hosts.new, app.db, 20)
      assert.equal(20, app:count "seen")
    end)

    it("applies reload --accept of one host to all hosts", function()
      start("old", projection(FIELDS, "Paid"))
      start("new", projection(FIELDS, "Paid"))
      append "Paid"
      await_total(20)
      await_owners(2)
      write("new", projection(FIELDS, "Paid", "Refunded"))
      app:ok(on("new", "reload", "--accept"))
      append("Refunded", "Paid")
      await_total(60)
      write("old", projection(FIELDS, "Paid", "Refunded"))
      app:ok(on("old", "reload"))
      await_owners(2)
    end)

    it("keeps a rebuild when a worker of the old host is replaced #slow", function()
      start("old", projection('on_change = "rebuild", ' .. FIELDS, "Paid"))
      append("Paid", "Refunded")
      await_total(20)
      start("new", projection('on_change = "rebuild", fields = { n = m.types.integer(), r = m.types.integer '
        .. "{ optional = true } }", "Paid", "Refunded"))
      await_total(40)
      local epoch = number "SELECT epoch FROM CONSUMERS"
      wait(function() return hosts.old:err():find "has a different declaration" end)
      process.signal(hosts.old:worker(), "KILL")
      wait(function() return select(2, hosts.old:err():gsub("has a different declaration", "")) == 2 end)
      append "Refunded"
      await_total(60)
      assert.equal(epoch, number "SELECT epoch FROM CONSUMERS")
      assert.equal(0, number "SELECT count(r) FROM totals")
    end)

    it("stalls only the renamed projection when a worker of the old host is replaced #slow", function()
      start("old", projection(FIELDS, "Paid"))
      append "Paid"
      await_total(20)
      local renamed = projection('renamed_from = "c", ' .. FIELDS, "Paid"):gsub('projection "c"', 'projection "d"')
      start("new", renamed)
      process.signal(hosts.old:worker(), "KILL")
      wait(function() return hosts.old:err():find "from a later deployment" end)
      write("old", renamed)
      app:ok(on("old", "reload"))
      stop "new"
      append "Paid"
      await_total(40)
      assert.equal("d", app.db:value "SELECT consumer_name FROM CONSUMERS")
    end)

    it("lets an old host restart beside a newer one, which keeps the consumer", function()
      start("old", listener "Paid")
      start("new", listener("Paid", "Refunded"))
      stop "old"
      start "old"
      append("Refunded", "Paid")
      await_seen("Paid", 20)
      assert.equal(20, number "SELECT count(*) FROM seen WHERE what = 'Refunded'")
      assert.matches("later scripts have been deployed", hosts.old:err())
    end)

    it("goes back to older scripts with a restart after the newer host was killed #slow", function()
      start("old", listener "Paid")
      start("new", listener("Paid", "Refunded"))
      stop "old"
      hosts.new:signal "KILL"
      hosts.new:wait(30)
      start "old"
      assert.matches("no longer handles 'Refunded'", hosts.old:err())
      append("Refunded", "Paid")
      await_seen("Paid", 20)
      assert.equal(0, number "SELECT count(*) FROM seen WHERE what = 'Refunded'")
    end)

    it("continues after a newer host is withdrawn, and leaves the new event type for its return", function()
      start("old", listener "Paid")
      start("new", listener("Paid", "Refunded"))
      stop "new"
      append "Paid"
      await_seen("Paid", 20)
      append("Refunded", "Paid")
      wait(function() return hosts.old:err():find "has stopped" end)
      assert.equal(20, app:count "seen")
      start "new"
      await_seen("Paid", 40)
      assert.equal(60, app:count "seen")
    end)

    it("keeps the deadlines and retries of a withdrawn host's handlers for its return #slow", function()
      local function timed(types, deadlines)
        return NOTE .. ([[return { m.listener "t" { start = "now", tables = "seen.sql", on = { Never = note } },
          m.saga "c" { id = m.by "id", starts = { "Paid" }, retry = { attempts = 2, delay = "1h", max_delay = "1h" },
            on = { %s }, deadlines = { %s } } }]]):format(types, deadlines)
      end
      local LATE = 'late = function(s, _, ctx) note({ key = s.id, type = "late" }, ctx) end'
      local PAID = 'Paid = function(s) s:deadline("late", "1h") end, Sent = function(_, e, ctx) note(e, ctx) %s end'
      start("old", timed("Paid = function() end", ""))
      start("new", timed(PAID:format 'if e.key == "k1" then error "down" end', LATE))
      append("Paid", "Sent")
      wait(function() return app:count "SAGA_DEADLINES" == 20 and app:count "CONSUMER_UNDELIVERED_MESSAGES" == 1 end)
      await_seen("Sent", 19)
      stop "new"
      app.db:execute "UPDATE SAGA_DEADLINES SET due_at = (SELECT min(recorded_at) FROM CONSUMER_UNDELIVERED_MESSAGES)"
      app.db:execute "UPDATE SAGA_DEADLINES SET next_retry_at = due_at"
      app.db:execute "UPDATE CONSUMER_UNDELIVERED_MESSAGES SET next_retry_at = NULL"
      wait(function() return app:count "SAGA_DEADLINES WHERE failure_reason LIKE '%only later%'" == 20 end)
      wait(function() return app:count "CONSUMER_UNDELIVERED_MESSAGES WHERE failure_reason LIKE '%later%'" == 1 end)
      assert.equal(1, number "SELECT failure_count FROM CONSUMER_UNDELIVERED_MESSAGES")
      start("new", timed(PAID:format "", LATE))
      app:ok(on("new", "dead-letters", "retry", "--consumer", "c"))
      await_seen("late", 20)
    end)

    it("keeps the newer deadlines when a restarted old host deploys itself #slow", function()
      local form = NOTE .. [[return { m.listener "t" { start = "now", tables = "seen.sql", on = { Never = note } },
        m.saga "c" { id = m.by "id", starts = { "Paid" }, retry = { attempts = 1 },
          on = { Paid = function(s) %s end }, deadlines = { %s } } }]]
      local new = form:format('s:deadline("late", "1h")',
        'late = function(s, _, ctx) note({ key = s.id, type = "late" }, ctx) end')
      start("old", form:format("", ""))
      start("new", new)
      stop "old"
      start("old", form:format("", ""))
      append "Paid"
      wait(function() return app:count "SAGA_DEADLINES" == 20 end)
      stop "new"
      app.db:execute "UPDATE SAGA_DEADLINES SET due_at = (SELECT min(occurred_at) FROM EVENT_STORE)"
      app.db:execute "UPDATE SAGA_DEADLINES SET next_retry_at = due_at"
      wait(function() return app:count "SAGA_DEADLINES WHERE failure_reason LIKE 'rollback%'" == 20 end)
      start("new", new)
      await_seen("late", 20)
    end)

    it("keeps a projection running through a release with an unused type, and its withdrawal #slow", function()
      start("old", projection(FIELDS, "Paid"))
      append "Paid"
      await_total(20)
      start("new", projection(FIELDS, "Paid", "Refunded"))
      append "Paid"
      await_total(40)
      stop "new"
      append "Paid"
      await_total(60)
      append("Refunded", "Paid")
      wait(function() return hosts.old:err():find "has stopped" end)
      start "new"
      await_total(100)
      assert.equal(0, app:count "CONSUMERS WHERE epoch > 0")
    end)

    it("registers a schedule again after a rolling rollback #slow", function()
      app:configure((CONFIG:gsub('"20s"', '"2s"')))
      start("old", 'return { m.schedule "tick" { every = "1h", emit = "Tick" }, (function() '
        .. listener "Paid" .. " end)() }")
      start("new", listener "Paid")
      stop "old"
      app.db:execute "DELETE FROM MOONTIDE_SCHEDULES"
      start "old"
      assert.equal(0, app:count "MOONTIDE_SCHEDULES")
      stop "new"
      wait(function() return app:count "MOONTIDE_SCHEDULES" == 1 end)
    end)

    it("repeats no effect of a handler that moves to another listener", function()
      local function both(first, second)
        return NOTE .. ([[return { m.listener "c" { start = "beginning", tables = "seen.sql", on = { A = note, %s } },
          m.listener "d" { start = "beginning", on = { B = note, %s } } }]]):format(first, second)
      end
      start("old", both("Refunded = note", ""))
      append "Refunded"
      await_seen("Refunded", 20)
      start("new", both("", "Refunded = note"))
      append("Refunded", "B")
      await_seen("B", 20)
      assert.equal(40, number "SELECT count(*) FROM seen WHERE what = 'Refunded'")
    end)

    it("lets an added handler skip the events that a running host has passed", function()
      start("old", listener "Paid")
      append "Refunded"
      wait(function() return app:json(on("old", "status")).topics[1].mark == 20 end)
      await_owners(1)
      start("new", listener("Paid", "Refunded"))
      append "Paid"
      await_seen("Paid", 20)
      assert.equal(20, app:count "seen")
    end)

    local function listeners(types_by_name)
      local list = {}
      for name, types in pairs(types_by_name) do
        list[#list + 1] = ('m.listener %q { start = "now", tables = "seen.sql", on = { %s } }')
          :format(name, handlers(types, "note"))
      end
      return NOTE .. "return { " .. table.concat(list, ", ") .. " }"
    end

    for fate, rest in pairs { stays = { "A" }, ["is removed"] = false } do
      it("lets no old host run a moved handler whose listener " .. fate, function()
        start("old", listeners { c = { "A", "B" }, d = { "C" } })
        start("new", listeners { c = rest or nil, d = { "B", "C" } })
        append "B"
        await_seen("B", 20)
        stop "new"
        append "B"
        wait(function() return app:moontide(on("old", "status")).out:find "listener 'c' has stopped" end)
        assert.equal(20, app:count "seen")
        app:ok(on("old", "reload"))
        append("A", "C")
        await_seen("A", 20)
        await_seen("C", 20)
        assert.equal(80, app:count "seen")
      end)
    end

    it("halts a new name while a host runs the former one", function()
      start("old", listeners { c = { "A" } })
      await_owners(1)
      start("new", listeners { d = { "A" } })
      assert.equal("d", app.db:value "SELECT consumer_name FROM CONSUMERS WHERE state = 'HALTED'")
    end)

    it("logs that the scripts are current again when a refused edit is undone", function()
      app:configure((CONFIG:gsub("watch = false", "watch = true")))
      start("old", listener "Paid")
      app:write("old/handlers/c.lua", "return (")
      wait(function() return hosts.old:err():find "level=error" end)
      app:write("old/handlers/c.lua", 'local m = require "moontide"\n' .. listener "Paid")
      wait(function() return hosts.old:err():find "the scripts are current again" end)
    end)

    it("lets no old host run a saga under its former name", function()
      start("old", saga "Paid")
      append "Paid"
      await_seen("Paid", 20)
      start("new", (saga "Paid":gsub('saga "c" {', 'saga "d" { renamed_from = "c",')))
      append "Paid"
      await_seen("Paid", 40)
      wait(function() return hosts.old:err():find "is stalled" end)
      process.signal(hosts.old:worker(), "KILL")
      wait(function() return hosts.old:err():find "was renamed to 'd'" end)
      assert.matches("'d' is not declared by these scripts, but a host", app:moontide(on("old", "status")).out)
      stop "new"
      assert.matches("was renamed to 'd'", app:fails(3, on("old", "reload")))
      assert.same({ 40, 20 }, { app:count "seen", app:count "SAGA_INSTANCES WHERE saga_type = 'd'" })
    end)

    it("goes back with a reload of unchanged scripts only after the newer hosts have left #slow", function()
      start("old", listener "Paid", tostring(WORKERS))
      start("new", listener("Paid", "Refunded"))
      await_owners(1)
      assert.matches("already running, but other hosts run listener 'c'.*reload %-%-accept",
        app:ok(on("old", "reload")))
      append("Refunded", "Paid")
      await_seen("Paid", 20)
      assert.equal(20, number "SELECT count(*) FROM seen WHERE what = 'Refunded'")
      stop "new"
      assert.matches("is live: took back listener 'c'", app:ok(on("old", "reload")))
      append "Paid"
      await_seen("Paid", 40)
      await_owners(WORKERS)
      assert.matches("nothing has changed", app:ok(on("old", "reload")))
    end)

    it("goes back for good with a reload after the old host has taken over from a cut-off one #slow", function()
      app:configure((CONFIG:gsub("20s", "5s")))
      start("old", listener "Paid")
      start("new", (listener "Paid":gsub("e%.type", '"withdrawn"')))
      await.logged(hosts.old, "from a later deployment")
      await.frozen(hosts.new, app.db)
      await.logged(hosts.old, "continuing with this host's code")
      assert.matches("is live: took back listener 'c'", app:ok(on("old", "reload")))
      hosts.new:signal_all "CONT"
      await.logged(hosts.new, "from a later deployment")
      append "Paid"
      await_seen("Paid", 20)
      assert.not_matches("earlier scripts owned it", hosts.new:err())
      assert.matches("nothing has changed", app:ok(on("old", "reload")))
    end)

    for change, script in pairs { keeps = listener "Paid", removes = (listener "Sent":gsub('"c"', '"f"')) } do
      it("does not go back with a reload if the new version " .. change .. " the listener #slow", function()
        local OTHER = 'return require("moontide").listener "%s" { start = "now", on = { Never = function() end } }'
        app:write("old/handlers/d.lua", OTHER:format "d")
        start("old", listener "Paid")
        app:write("new/handlers/d.lua", OTHER:format "d")
        app:write("new/handlers/e.lua", OTHER:format "e")
        start("new", script)
        assert.matches("nothing has changed", app:ok(on("old", "reload")))
      end)
    end

    it("changes nothing with a reload after a start has rolled back #slow", function()
      start("old", listener "Paid")
      start("new", (listener "Paid":gsub("e%.type", '"withdrawn"')))
      stop "old"
      stop "new"
      start "old"
      assert.matches("nothing has changed", app:ok(on("old", "reload")))
      append "Paid"
      await_seen("Paid", 20)
    end)

    it("does not go back with a reload while the new version waits for the partitions' positions #slow", function()
      local function keyed(value)
        return ("local function help(e) return %s end\n"):format(value)
          .. listener "Paid":gsub("start =", "key = function(e) return help(e) end, %0")
      end
      start("old", keyed "e.key")
      app:ok(on("old", "pause", "c"))
      append "Paid"
      app.db:execute "UPDATE CONSUMER_CHECKPOINTS SET position = 20 WHERE partition_no = 0"
      start("new", keyed "e.key:upper()")
      assert.equal(1, app:count "MOONTIDE_STATE WHERE state_key = 'uneven'")
      assert.matches("nothing has changed", app:ok(on("old", "reload")))
    end)

    it("goes back with a reload while a killed host still has its lease #slow", function()
      start("old", listener "Paid")
      start("new", listener("Paid", "Refunded"))
      wait(function() return hosts.old:err():find "from a later deployment" end)
      hosts.new:signal "KILL"
      hosts.new:wait(30)
      assert.matches("took back listener 'c'", app:ok(on("old", "reload")))
      append "Paid"
      await_seen("Paid", 20)
    end)

    it("reports a consumer whose newest host has left, until a reload takes it back", function()
      write("old", listener "Paid")
      local api = http.serve(app, on "old")
      hosts.old = api.host
      start("new", listener("Paid", "Refunded"))
      stop "new"
      append "Refunded"
      local REMEDY = "no running host has the scripts that were deployed last.*`moontide reload`"
      wait(function() return hosts.old:err():find("has stopped: " .. REMEDY) end)
      for _, folder in ipairs { "old", "new" } do
        assert.matches("listener 'c' has stopped: " .. REMEDY, app:moontide(on(folder, "status")).out)
      end
      local ready = api:get "/readyz"
      assert.equal(200, ready.code)
      assert.matches(REMEDY, ready.json.warning)
      app:ok(on("old", "reload"))
      assert.not_matches("has stopped", app:ok(on("old", "status")))
      assert.same({ status = "ok" }, api:get("/readyz").json)
    end)

    it("says that scripts of the table before a side-by-side rebuild are not in effect #slow", function()
      local OPTIONS = 'on_change = "side-by-side", ' .. FIELDS
      start("one", projection(OPTIONS, "Paid"))
      append("Paid", "Refunded")
      write("one", projection(OPTIONS, "Paid", "Refunded"))
      assert.not_matches("; but ", app:ok(on("one", "reload")))
      wait(function() return app.db:value "SELECT phase FROM MOONTIDE_REBUILDS" == "KEPT" end)
      write("one", projection(OPTIONS, "Paid"))
      local NOTE_TEXT = "but projection 'c' is not in effect.*%-%-rollback"
      assert.matches("is live: .*" .. NOTE_TEXT, app:ok(on("one", "reload")))
      assert.matches("already running, " .. NOTE_TEXT, app:ok(on("one", "reload")))
    end)

    it("drops a killed host from status after about one lease #slow", function()
      app:write("moontide.conf.lua", (app:read "moontide.conf.lua":gsub('"20s"', '"3s"')))
      local function listed()
        return select(2, app:moontide(on("old", "status", "--json")).out:gsub('"changes":', ""))
      end
      start("old", listener "Paid")
      start("new", listener "Paid")
      wait(function() return listed() == 2 end)
      hosts.new:signal "KILL"
      wait(function() return listed() == 1 end)
    end)

    describe("with a new key function", function()
      local function keyed(key)
        return (listener "Paid":gsub("start =", "key = function(e) return " .. key .. " end, %0"))
      end

      -- Leaves partition 0 at the start, as a slow worker would. The key "a" is in it, and "b" is not.
      local function lag_behind(key)
        write("one", keyed(key))
        append "Paid"
        app:ok(on("one", "run", "--until-idle"))
        app.db:execute "UPDATE CONSUMER_CHECKPOINTS SET position = 0 WHERE partition_no = 0"
      end

      -- A paused listener keeps its checkpoints while a host runs.
      local function start_paused()
        app:ok(on("one", "pause", "c"))
        start "one"
      end

      it("refuses a start while the partitions are at different positions", function()
        lag_behind '"b"'
        write("two", keyed '"a"')
        assert.matches("listener 'c' has a new key function.*between positions 0 and 20",
          app:fails(3, on("two", "run", "--until-idle")))
        app:ok(on("one", "run", "--until-idle"))
        append "Paid"
        app:ok(on("two", "run", "--until-idle"))
        assert.equal(40, app:count "seen")
      end)

      it("refuses that start before on_change has touched a projection #slow", function()
        local function write_projection(name, ...)
          app:write(name .. "/handlers/p.lua", 'local m = require "moontide"\n'
            .. projection('on_change = "rebuild", ' .. FIELDS, ...):gsub('projection "c"', 'projection "p"'))
        end
        write_projection("one", "Paid")
        lag_behind '"b"'
        write("two", keyed '"a"')
        write_projection("two", "Paid", "Refunded")
        app:fails(3, on("two", "run", "--until-idle"))
        assert.equal(0, app:count "CONSUMERS WHERE epoch > 0 OR state <> 'RUNNING'")
      end)

      it("repeats no message that a reload moves to a lagging partition #slow", function()
        lag_behind '"b"'
        start_paused()
        write("one", keyed '"a"')
        app:ok(on("one", "reload"))
        app:ok(on("one", "resume", "c"))
        append "Paid"
        await.position(hosts.one, app.db, 40)
        assert.equal(40, app:count "seen")
      end)

      it("notices that a reload changes a function which the key function calls", function()
        local function calling(key) return ("local function name() return %q end\n"):format(key) .. keyed "name()" end
        write("one", calling "b")
        append "Paid"
        app:ok(on("one", "run", "--until-idle"))
        app.db:execute "UPDATE CONSUMER_CHECKPOINTS SET position = 0 WHERE partition_no = 0"
        start_paused()
        write("one", calling "a")
        app:ok(on("one", "reload"))
        app:ok(on("one", "resume", "c"))
        append "Paid"
        await.position(hosts.one, app.db, 40)
        assert.equal(40, app:count "seen")
      end)

      it("refuses a reload that would skip messages, but not one that keeps their keys #slow", function()
        lag_behind '"a"'
        start_paused()
        write("one", keyed '"b"')
        assert.matches("could be skipped or applied twice", app:fails(3, on("one", "reload")))
        write("one", keyed '("A"):lower()')
        app:ok(on("one", "reload"))
        assert.equal(0, number "SELECT min(position) FROM CONSUMER_CHECKPOINTS")
        write("one", keyed '"b"')
        assert.matches("could be skipped or applied twice", app:fails(3, on("one", "reload", "--accept")))
      end)
    end)

    it("continues with the old code when the host with newer code has left #slow", function()
      start("old", listener "Paid")
      start("new", (listener "Paid":gsub("e.type%)", '"newer")')))
      append "Paid"
      await_seen("newer", 20)
      stop "new"
      append "Paid"
      await_seen("Paid", 20)
      assert.matches("continuing with this host's code", hosts.old:err())
    end)

    if database.name == "postgres" then
      it("logs no stop when one old worker adopts a consumer while another waits to do so", function()
        start("old", listener "Paid", "2")
        await_owners(2)
        start("new", listener("Paid", "Refunded"))
        append "Refunded"
        await_seen("Refunded", 20)
        await_owners(1)
        -- This weak lock lets the new host save its checkpoints, but delays each adoption.
        local held = app.db:hold "BEGIN; SELECT 1 FROM CONSUMER_CHECKPOINTS FOR KEY SHARE;"
        stop "new"
        wait(function()
          return number [[SELECT count(DISTINCT pid) FROM pg_locks WHERE cardinality(pg_blocking_pids(pid)) > 0
            AND relation = 'CONSUMER_CHECKPOINTS'::regclass]] == 2
        end)
        local earlier = #hosts.old:err()
        held.release()
        append "Paid"
        await_seen("Paid", 20)
        await_owners(2)
        assert.matches("continuing with this host's code", hosts.old:err(), earlier + 1)
        assert.not_matches("has stopped", hosts.old:err(), earlier + 1)
      end)

      it("deploys a consumer that an old host adopts in the middle of the activation", function()
        start("old", listener "Paid")
        start("new", listener("Paid", "Refunded"))
        wait(function() return hosts.old:err():find "from a later deployment" end)
        await.frozen(hosts.old, app.db)
        stop "new"
        -- The activation writes this row after it has read the owners.
        local held = app.db:hold "BEGIN; SELECT FROM MOONTIDE_STATE WHERE name = 'c' AND state_key = 'release' \z
          FOR UPDATE;"
        write("newer", listener("Paid", "Refunded"))
        app:write("newer/handlers/d.lua",
          'return require("moontide").listener "d" { start = "now", on = { Never = function() end } }')
        hosts.newer = await.start(app, on("newer", "run"))
        wait(held.blocks)
        hosts.old:signal_all "CONT"
        await.logged(hosts.old, "continuing with this host's code")
        held.release()
        await.ready(hosts.newer)
        append "Refunded"
        await_seen("Refunded", 20)
      end)

      it("finishes a run until idle whose consumer an old host adopts before the run has joined", function()
        start("old", listener "Paid")
        await_owners(1)
        app.db:execute [[CREATE TABLE admitted AS SELECT instance_id FROM PARTITION_INSTANCES;
          CREATE FUNCTION hold() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
            WHILE EXISTS (SELECT FROM admitted WHERE instance_id <> NEW.instance_id) LOOP
              PERFORM pg_sleep(0.02);
            END LOOP;
            RETURN NEW;
          END $$;
          CREATE TRIGGER hold BEFORE INSERT ON PARTITION_INSTANCES FOR EACH ROW EXECUTE FUNCTION hold()]]
        write("new", listener("Paid", "Refunded"))
        hosts.new = app:start(on("new", "run", "--until-idle"))
        wait(function() return hosts.old:err():find "continuing with this host's code" end)
        stop "old"
        append "Refunded"
        app.db:execute "DELETE FROM admitted"
        assert.equal(0, hosts.new:wait().code, logs())
        assert.matches("earlier scripts owned it", hosts.new:err())
        assert.not_matches("is stalled", hosts.new:err())
        assert.equal(20, number "SELECT count(*) FROM seen WHERE what = 'Refunded'")
      end)
    end

    it("does not fence the other workers of the host that reloads #slow", function()
      start("one", listener "Paid", tostring(WORKERS))
      await_owners(WORKERS)
      local generations = "SELECT sum(generation) FROM PARTITION_OWNERSHIP"
      wait(function() return number "SELECT count(instance_id) FROM PARTITION_OWNERSHIP" == 4 end)
      local before = number(generations)
      write("one", listener("Paid", "Refunded"))
      app:ok(on("one", "reload"))
      append "Refunded"
      await_seen("Refunded", 20)
      assert.equal(before, number(generations))
      assert.not_matches("level=warn", logs())
    end)

    it("retries a halted listener after a reload that changes its code #slow", function()
      start("one", (listener "Paid":gsub("ctx:execute", "error"):gsub("start =", "retry = { attempts = 1 }, "
        .. 'on_error = "halt", %0')))
      append "Paid"
      wait(function() return app.db:value "SELECT state FROM CONSUMERS" == "HALTED" end)
      write("one", listener "Paid")
      app:ok(on("one", "reload"))
      await_seen("Paid", 20)
    end)

    it("needs --accept to remove the handler of a waiting deadline", function()
      local script = [[return m.saga "c" { id = m.by "id", starts = { "Paid" },
        on = { Paid = function(s) s:deadline("NAME", "30d") end }, deadlines = { NAME = function() end } }]]
      start("one", (script:gsub("NAME", "renew")))
      append "Paid"
      wait(function() return app:count "SAGA_DEADLINES" == 20 end)
      write("one", (script:gsub("NAME", "bill")))
      assert.matches("20 waiting deadlines called 'renew'.*reload %-%-accept", app:fails(3, on("one", "reload")))
      app:ok(on("one", "reload", "--accept"))
    end)
  end)
end)
