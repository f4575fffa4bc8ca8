-- The events that a consumer passes without a handler: each is handled once, or is one dead letter.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"
local restricted = require "spec.support.restricted"
local source = require "spec.support.source"

local PRELUDE = [[
local m = require "moontide"
local function note(e, ctx)
  ctx:execute("INSERT INTO seen VALUES (?)", e.position)
end
local function each(types, handler)
  local on = {}
  for name in types:gmatch "." do on[name] = handler end
  return on
end
local function listener(types, options, name)
  options = options or {}
  options.start, options.on = options.start or "now", each(types, note)
  return m.listener(name or "x")(options)
end
local function by_position(e) return "p" .. e.position end
local function by_other(e) return "other" .. 7 * e.position end
local function by_two(e) return { "p" .. e.position, "other" .. 7 * e.position } end
local function saga(types)
  return m.saga "x" { id = by_position, start = "now", starts = { "A", types:match "B" },
    on = each(types, function(_, e, ctx) note(e, ctx) end) }
end
]]

local OLD, NEW = 'listener "A"', 'listener "AB"'
local LETTERS = "CONSUMER_UNDELIVERED_MESSAGES"

dialect.each(function(database)
  describe("the events that a consumer passes without a handler", function()
    local app

    local function write(declarations) app:write("handlers/c.lua", PRELUDE .. "return { " .. declarations .. " }") end

    local function run(...)
      for _, declarations in ipairs { ... } do
        write(declarations)
        app:ok("run", "--until-idle")
      end
    end

    local function append(types, count)
      local events = {}
      for name in types:gmatch "." do
        for i = 1, count or 8 do events[#events + 1] = { aggregate_id = "k" .. i, type = name } end
      end
      app:append(events)
    end

    -- Positions 1 to 8 are handled, and 9 to 16 are missed.
    local function roll_back(old, new)
      run(old, new)
      append "B"
      run(new)
      append "BA"
      run(old)
    end

    local function assert_once(letters, keys)
      local all = ("SELECT global_position FROM EVENT_STORE"):rep(keys or 1, " UNION ALL ") .. " ORDER BY 1"
      assert.equal(app.db:value(all),
        app.db:value("SELECT place FROM seen UNION ALL SELECT message_position FROM " .. LETTERS .. " ORDER BY 1"))
      local count = app:count(LETTERS .. " WHERE status = 'DEAD_LETTER' AND failure_reason LIKE 'rollback:%'")
      assert.equal(letters or count, count)
      assert.equal(count, app:count(LETTERS))
    end

    local function retry(name)
      app:ok("dead-letters", "retry", "--consumer", name or "x")
      app:ok("run", "--until-idle")
    end

    local function assert_recovered(letters, keys, name)
      assert_once(letters, keys)
      retry(name)
      assert_once(0, keys)
      assert.not_matches("passed events", app:ok "status")
    end

    local function seek(position, ...)
      app:ok("pause", "x")
      app:ok("seek", "x", position, ...)
      app:ok("resume", "x")
    end

    -- Leaves the partitions as if their worker had not run.
    local function run_without(partitions, declarations)
      local where = " WHERE partition_no IN (" .. partitions .. ")"
      local at = app.db:value("SELECT max(position) FROM CONSUMER_CHECKPOINTS" .. where)
      app.db:execute("UPDATE CONSUMER_CHECKPOINTS SET position = (SELECT max(global_position) FROM EVENT_STORE)"
        .. where)
      run(declarations)
      app.db:execute("UPDATE CONSUMER_CHECKPOINTS SET position = " .. at .. where)
    end

    before_each(function()
      app = application.new { database = database, config = "partitions = 4, batch = 5, outbox = { relay = false }" }
      app.db:execute "CREATE TABLE seen (place BIGINT)"
    end)

    after_each(function() app:close() end)

    if database.name == "postgres" or database.name == "mysql" then
      it("wait for a privilege on MOONTIDE_STATE, which the stalled consumer names", function()
        roll_back(OLD, NEW)
        app:ok("pause", "x")
        write(NEW)
        app:moontide("run", "--until-idle")
        app:ok("resume", "x")
        local user = restricted.new(app, database)
        user:grant_role()
        user:revoke("DELETE", "MOONTIDE_STATE")
        app:configure "partitions = 4, schema = { create = false, require_safeguards = false }"
        local denied = app:moontide("run", "--until-idle", "--database", user.url)
        assert.matches("is stalled: [^\n]*grant SELECT and DELETE on MOONTIDE_STATE", denied.err)
        assert.not_equal(0, denied.code)
        user:grant("DELETE", "MOONTIDE_STATE")
        app:ok("run", "--until-idle", "--database", user.url)
        assert_recovered(8)
      end)
    end

    for _, case in ipairs {
      { "a listener", 'listener "%s"' },
      { "a key function", 'listener("%s", { key = by_position })' },
      { "several keys", 'listener("%s", { key = by_two })', keys = 2 },
      { "a saga", 'saga "%s"' },
    } do
      it("are exact in each partition, with " .. case[1], function()
        local old, new = case[2]:format "A", case[2]:format "AB"
        run(old, new)
        append "AB"
        run_without("0, 1", new)
        append "BA"
        run(old)
        append "BA"
        run_without("1, 2", old)
        append "B"
        run(new)
        local letters = app:count(LETTERS) / (case.keys or 1)
        assert.is_true(letters > 8 and letters < 24)
        assert_recovered(nil, case.keys)
      end)
    end

    it("lose their letters to a backward seek", function()
      roll_back(OLD, NEW)
      run(NEW)
      app.db:execute "DELETE FROM seen WHERE place > 12"
      seek "12"
      run(NEW)
      assert_recovered(4)
    end)

    it("survive reload --accept", function()
      app:configure "partitions = 4, reload = { watch = false }"
      roll_back(OLD, NEW)
      local host = await.running(app, "run", "--workers", database.one_writer and "1" or "2")
      for _, release in ipairs { 'listener "AC"', NEW } do
        write(release)
        app:ok("reload", "--accept")
      end
      await.value(host, app.db, "SELECT count(*) FROM " .. LETTERS, "8")
      app:ok("dead-letters", "retry", "--consumer", "x")
      await.value(host, app.db, "SELECT count(*) FROM " .. LETTERS, "0")
      assert_once(0)
    end)

    it("are letters even if the key function kills its process", function()
      local form = [[listener("%s", { key = function(e)
        if e.position == 11 and io.open "fatal" then os.exit(9) end
        return e.key
      end })]]
      app:configure [[partitions = 4, batch = 5, workers = 0, grants = { "os", "io" },
        lease = { duration = "500ms", heartbeat = "100ms", rebalance = "100ms" }]]
      roll_back(form:format "A", form:format "AB")
      app:write("fatal", "")
      write(form:format "AB")
      local deaths = 0
      process.wait_until(function()
        if app:moontide("run", "--until-idle").code == 9 then deaths = deaths + 1 end
        return deaths > 3 or app:count(LETTERS .. " WHERE message_position = 16") > 0
      end, 120, "the last letter")
      assert.equal(3, deaths)
      assert.equal(7, app:count(LETTERS .. " WHERE message_position <> 11"))
      run 'listener("AB", { key = function(e) return e.key end })'
      retry()
      assert_once(0)
    end)

    if database.name ~= "sqlite" then return end

    for _, policy in ipairs { "halt", "skip", "dead_letter_key" } do
      local form = 'listener("%s", { on_error = "' .. policy .. '" })'

      it("block nothing with on_error = " .. policy .. " #slow", function()
        roll_back(form:format "A", form:format "AB")
        run(form:format "AB")
        append "AB"
        run(form:format "AB")
        assert_recovered(8)
      end)

      it("remain letters if they are retried without the handler, with on_error = " .. policy, function()
        roll_back(form:format "A", form:format "AB")
        run(form:format "AB", form:format "A")
        retry()
        run(form:format "AB")
        assert_recovered(8)
      end)
    end

    it("are listed by status while the removal is recent", function()
      roll_back(OLD, NEW)
      assert.matches("has passed events of type 'B'.*9 and 24.*become dead letters", app:ok "status")
      assert.not_matches("the next start", app:ok "status")
      app:configure 'partitions = 4, deploy = { keep_missed = "1ms" }'
      assert.not_matches("passed events", app:ok "status")
      assert.equal(0, app:count(LETTERS))
    end)

    it("are searched in a long range by plan, but not by status #slow", function()
      run(OLD, NEW, OLD)
      app:configure "partitions = 4"
      append("C", 1100)
      append "B"
      run(OLD)
      assert.matches("may have passed events of type 'B'.*1001 and 1108", app:ok "status")
      write(NEW)
      assert.matches("'B' again, and has passed.*1101 and 1108", app:ok "plan")
    end)

    it("do not hide the types that a new release drops", function()
      roll_back('listener "ACD"', 'listener "ABCD"')
      write(OLD)
      assert.matches("code %(allow%)[^\n]*which no longer handles 'C', 'D' %[plan/code%]\n", app:ok "plan")
      write 'listener "ACDE"'
      assert.matches("use the new code %[plan/code%]\n", app:ok "plan")
    end)

    for _, purged in ipairs { 0, 4, 8 } do
      it("cause a warning only if some were purged: " .. purged .. " of 8 #slow", function()
        local form = 'listener("%s", { source = "event-capture" })'
        run(form:format "A", form:format "AB")
        app:ok("emit", { stdin = ('{"type":"B","payload":{}}\n'):rep(8) })
        run(form:format "A")
        app.db:execute("DELETE FROM EVENT_CAPTURE_RECORDS WHERE global_position <= " .. purged)
        app.db:execute(
          "UPDATE HIGH_WATER_MARK_STORE SET topic_start = " .. purged .. " WHERE topic_name = 'event-capture'")
        write(form:format "AB")
        local log = app:expect(0, "run", "--until-idle").err
        assert.equal(purged > 0, log:find "1 and 8; events that were archived or purged" ~= nil, log)
        assert.equal(8 - purged, app:count(LETTERS))
      end)
    end

    it("cause a warning if they were archived", function()
      local closing = ', m.aggregate "spec.thing" { closes = true, apply = { ["*"] = function() end } }'
      roll_back(OLD .. closing, NEW .. closing)
      app:append { { aggregate_id = "k1", type = "stream.Closed" }, { aggregate_id = "k2", type = "A" } }
      run(OLD .. closing)
      app:ok("archive", "--closed-before", "1ms", "--to", "a")
      write(NEW .. closing)
      assert.matches("events that were archived or purged", app:expect(0, "run", "--until-idle").err)
      assert.equal(7, app:count(LETTERS))
    end)

    it("add up over several rollbacks, also while the consumer is paused #slow", function()
      roll_back(OLD, NEW)
      app:ok("pause", "x")
      run(NEW, OLD)
      app:ok("resume", "x")
      for _, release in ipairs { OLD, NEW, OLD, NEW } do
        append "BA"
        run(release)
      end
      assert_recovered(24)
    end)

    it('return type by type after the loss of "*" #slow', function()
      roll_back(OLD, 'listener "*"')
      append "CD"
      run(OLD, 'listener "AC"')
      assert.equal(8, app:count(LETTERS))
      append "CD"
      run('listener "AC"', 'listener "*"')
      assert_recovered(32)
    end)

    for _, case in ipairs {
      { '"*"', 'listener "*", listener("C", {}, "y")', "x" },
      { "a new key function", 'listener("AB", { key = by_other }), listener("C", {}, "y")', "x" },
      { "a new name", 'listener("AB", { renamed_from = "x" }, "z"), listener("C", {}, "y")', "z" },
      { "another listener", 'listener "A", listener("BC", {}, "y")', "y" },
      { "a new listener", 'listener "A", listener("C", {}, "y"), listener("B", {}, "z")', "z" },
    } do
      it("follow the handler to " .. case[1] .. " #slow", function()
        roll_back(OLD .. ', listener("C", {}, "y")', NEW .. ', listener("C", {}, "y")')
        run(case[2])
        append "B"
        run(case[2])
        assert_recovered(8, 1, case[3])
      end)
    end

    it("stay recorded if another listener takes only some aggregates #slow", function()
      roll_back(OLD, NEW)
      run 'listener "A", listener("B", { aggregates = { "other" } }, "y")'
      assert.equal(0, app:count(LETTERS))
      assert.matches("listener 'x' has passed events of type 'B'", app:ok "status")
    end)

    it("reach their sagas through an association #slow", function()
      local form = [[m.saga "x" { id = function(e) return "s" .. e.key end, start = "now", starts = { "A" },
        associations = { stream = { value = function(e) return e.key end, events = { "C", %s } } },
        on = each(%q, function(s, e, ctx) s:associate("stream", e.key) note(e, ctx) end) }]]
      local old, new = form:format("", "AC"), form:format('"B"', "ABC")
      run(old, new)
      append "ABC"
      run(old, new)
      append "C"
      run(new)
      assert_recovered(8)
    end)

    it("include one that had halted the consumer #slow", function()
      local broken = 'm.listener "x" { start = "now", on_error = "halt", on = { A = note, B = error } }'
      run(OLD, broken)
      append "BA"
      app:expect(1, "run", "--until-idle")
      run(OLD, NEW)
      assert_recovered(8)
    end)

    it("have letters that state the doubt if another key function chose the partitions #slow", function()
      local form = 'listener("%s", { key = %s })'
      run(form:format("A", "by_position"), form:format("AB", "by_position"))
      append "B"
      run_without("0, 1", form:format("AB", "by_position"))
      append "B"
      run(form:format("A", "by_position"), form:format("AB", "by_other"))
      assert.equal(16, app:count(LETTERS))
      assert.equal("8", app.db:value("SELECT max(message_position) FROM " .. LETTERS
        .. " WHERE failure_reason LIKE '%may have been passed%'"))
    end)

    it("are letters even if the key function fails #slow", function()
      roll_back(OLD, NEW)
      run 'listener("AB", { key = function(e) return assert(e.payload.absent) end })'
      run 'listener("AB", { key = by_other })'
      retry()
      assert_once(0)
    end)

    it("get no letters after the position of an earlier seek", function()
      roll_back(OLD, NEW)
      app:ok("pause", "x")
      run(NEW)
      app.db:execute "DELETE FROM seen WHERE place > 12"
      seek "12"
      run(NEW)
      assert_recovered(4)
    end)

    it("include those that a seek repeats without the handler #slow", function()
      roll_back(OLD, NEW)
      app.db:execute "DELETE FROM seen WHERE place > 4"
      seek "4"
      run(OLD, NEW)
      assert_recovered(12)
    end)

    it("are kept for each source #slow", function()
      local form = 'listener("%s", { source = { "event-store", "event-capture" } })'
      roll_back(form:format "A", form:format "AB")
      app:ok("emit", { stdin = '{"type":"B","payload":{}}\n' })
      run(form:format "A")
      seek("20", "--source", "event-store")
      run(form:format "AB")
      assert.equal(9, app:count(LETTERS))
      assert.equal(1, app:count(LETTERS .. " WHERE source_name = 'event-capture'"))
    end)

    it("are forwarded by a route after a retry #slow", function()
      local form = 'm.publisher "out" { to = "stdout:" }, m.route "x" { to = "out", start = "now", types = { %s } }'
      roll_back(form:format '"A"', form:format '"A", "B"')
      run(form:format '"A", "B"')
      assert.equal(8, app:count(LETTERS))
      app:ok("dead-letters", "retry", "--consumer", "x")
      assert.equal(8, #application.lines(app:ok("run", "--until-idle")))
      assert.equal(0, app:count(LETTERS))
    end)

    it("are written once if a batch fails", function()
      roll_back(OLD, NEW)
      app.db:execute("CREATE TRIGGER fault BEFORE INSERT ON " .. LETTERS
        .. " WHEN new.message_position = 15 BEGIN SELECT RAISE(ABORT, 'no'); END")
      write(NEW)
      app:expect(1, "run", "--until-idle")
      assert.equal(5, app:count(LETTERS))
      app.db:execute "DROP TRIGGER fault"
      app:ok("dead-letters", "retry", "--consumer", "x")
      run(NEW)
      assert_recovered(3)
    end)

    it("are forgotten with their consumer #slow", function()
      roll_back(OLD, NEW)
      write 'listener("C", {}, "y")'
      app:ok("deploy", "--accept")
      app:ok("unsubscribe", "x")
      assert.equal(0, app:count "MOONTIDE_STATE WHERE kind = 'missed-range'")
    end)
  end)
end)

dialect.only("postgres", function(database)
  it("the rows of a source that a rollback passes become dead letters", function()
    local form = [[moontide.listener "x" { source = "table:shop", start = "beginning",
      on = { %s = function(e, ctx) ctx:execute("INSERT INTO seen VALUES (?)", e.position) end } }]]
    local old, new = form:format "Old", form:format "Old = type, New"
    local app = source.new(database, { host = database, others = old })
    finally(function() app:close() end)
    app.db:execute "CREATE TABLE seen (place BIGINT)"
    for i, release in ipairs { old, new, old, new } do
      app:add { { "A", i, type = "'New'" } }
      app:declare(app.fields, release)
      app:drain()
    end
    assert.equal("3", app.db:value("SELECT message_position FROM " .. LETTERS))
    app:ok("dead-letters", "retry", "--consumer", "x")
    app:drain()
    assert.equal("2\n3\n4", app.db:value "SELECT place FROM seen ORDER BY 1")
  end)
end)
