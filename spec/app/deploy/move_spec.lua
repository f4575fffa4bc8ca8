-- An event type that leaves one consumer and enters another: each effect happens once, whatever lags.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local PRELUDE = [[
local m = require "moontide"
local function note(e, ctx) ctx:execute("INSERT INTO seen VALUES (?, ?)", e.type, e.position) end
local function now(name, on) return m.listener(name) { start = "now", on = on, on_error = "dead_letter" } end
local function all(name, on) return m.listener(name) { start = "beginning", on = on } end
local function saga(name, start)
  return m.saga(name) { id = function(e) return e.key end, start = start, starts = { "B" },
    on = { B = function(_, e, ctx) note(e, ctx) end } }
end
local common = m.projection "common" { on = { V = function() end } }
local A, B, C, AB, BC = { A = note }, { B = note }, { C = note }, { A = note, B = note }, { B = note, C = note }
]]

local BEFORE, AFTER = 'now("x", AB), now("y", C)', 'now("x", A), now("y", BC)'

dialect.each(function(database)
  describe("a moved event type", function()
    local app

    local function run(declarations, code)
      app:write("handlers/c.lua", PRELUDE .. "return { common, " .. declarations .. " }")
      return app:expect(code or 0, "run", "--until-idle").err
    end

    local function append(...)
      local events = {}
      for _, name in ipairs { ... } do
        for i = 1, 8 do events[#events + 1] = { aggregate_id = "k" .. i, type = name } end
      end
      app:append(events)
    end

    local function apply(declarations, ...)
      run(declarations)
      append(...)
      run(declarations)
    end

    local function assert_once()
      assert.equal(app.db:value "SELECT global_position FROM EVENT_STORE ORDER BY 1",
        app.db:value "SELECT place FROM seen ORDER BY 1")
    end

    before_each(function()
      app = application.new { database = database, config = "partitions = 4" }
      app.db:execute "CREATE TABLE seen (what VARCHAR(20), place BIGINT)"
    end)

    after_each(function() app:close() end)

    for name, releases in pairs {
      ["another listener"] = { BEFORE, AFTER },
      ["a new listener"] = { 'now("x", AB)', 'now("x", A), now("y", B)' },
      ["a listener that replaces its own"] = { 'now("x", A), now("y", B)', 'now("x", AB)' },
      ["a new name"] = { 'now("x", A), now("y", B)', 'now("x", A), now("z", B)' },
      ["a handler of all types"] = { 'now("x", A), now("y", B)', 'now("x", { ["*"] = note })' },
    } do
      it("goes to " .. name .. " and back with its waiting events", function()
        for i = 0, 3 do
          apply(releases[i % 2 + 1], "A", "B")
          assert_once()
          append("B", "A")
        end
      end)
    end

    it("names the former name of each, if a listener and a saga of that type are renamed together", function()
      apply('all("x", B), saga("s", "beginning")', "B")
      run('all("y", B), saga("t", "beginning")', 3)
      local plan = app:expect(3, "plan").out
      assert.matches("listener 'y' takes [^\n]*renamed_from = %p+x%p", plan)
      assert.matches("saga 't' takes [^\n]*renamed_from = %p+s%p", plan)
    end)

    it("goes back to a listener that was unsubscribed", function()
      apply('now("x", A), now("y", B)', "B")
      apply('now("x", AB)', "B")
      app:ok("unsubscribe", "y")
      append "B"
      run 'now("x", A), now("y", B)'
      assert_once()
    end)

    it("goes back to a removed listener, whose other types catch up", function()
      run(BEFORE)
      apply('now("y", BC)', "A", "B")
      apply(BEFORE .. ', now("z", { D = note })', "B")
      assert_once()
    end)

    it("goes to a saga of the same name and back", function()
      local brief = [[m.saga "x" { id = function(e) return "s" .. e.position end, start = "now", starts = { "B" },
        on = { B = function(s, e, ctx) note(e, ctx) s:complete() end } }]]
      for i = 0, 3 do
        apply(i % 2 == 0 and 'now("x", B)' or brief, "B")
        assert_once()
        append "B"
      end
    end)

    it("is not applied again by a listener that was paused", function()
      run(BEFORE)
      app:ok("pause", "y")
      apply(BEFORE, "B", "C")
      assert.matches("listener 'y' takes 'B' from listener 'x'", run(AFTER))
      app:ok("resume", "y")
      run(AFTER)
      assert_once()
    end)

    for _, paused in ipairs { "x", "y" } do
      it("is applied once although " .. paused .. " lags", function()
        run(BEFORE)
        app:ok("pause", paused)
        apply(BEFORE, "C", "B", "C")
        app:ok("resume", paused)
        assert.matches("continues at its position", run(AFTER))
        apply(AFTER, "B")
        assert_once()
      end)
    end

    it("takes its dead letters along", function()
      apply('now("x", { A = note, B = function() error(m.permanent "down") end }), now("y", C)', "A")
      append "B"
      app:moontide("run", "--until-idle")
      run(AFTER)
      assert.equal(8, app:json("dead-letters", "retry", "--consumer", "y").retried)
      run(AFTER)
      assert_once()
    end)

    for name, later in pairs {
      listener = 'now("x", A), m.listener "y" { start = %q, on = B }', ["kind"] = 'saga("x", %q)',
    } do
      it("is refused if a new " .. name .. " would repeat it", function()
        apply('now("x", AB)', "B")
        append "B"
        assert.matches('act again on the past events.*start = %p+now', run(later:format "beginning", 3))
        run(later:format "now")
        assert_once()
      end)
    end

    for name, rest in pairs { consumer = 'now("y", C)', handler = 'now("x", A), now("y", C)' } do
      it("refuses a new listener that would repeat the work of an earlier " .. name, function()
        apply(BEFORE, "B")
        run(rest)
        assert.matches("plan/likely%-rename", run(rest .. ', all("z", B)', 3))
        apply(rest .. ', now("z", B)', "B")
        assert_once()
      end)
    end

    it("brings the events from the time without a handler as dead letters", function()
      apply(BEFORE, "B")
      apply('now("x", A), now("y", C)', "B", "C")
      apply(AFTER, "B")
      assert.same({ 16, 8 }, { app:count "seen WHERE what = 'B'", app:count "CONSUMER_UNDELIVERED_MESSAGES" })
    end)

    it("refuses a new name that would abandon sagas", function()
      apply('now("x", A), saga("s", "now")', "B")
      assert.matches("sagas in progress.*renamed_from", run('now("x", A), saga("t", "now")', 3))
    end)

    it("refuses renamed_from after the new name has started", function()
      local late = 'm.listener "y" { renamed_from = "x", start = "now", on = B }'
      apply('now("x", B)', "B")
      apply('now("y", B)', "B")
      assert.matches("has already started", run(late, 3))
      app:ok("unsubscribe", "x")
      apply(late, "B")
      assert_once()
    end)

    it("is reported if no consumer takes the events that arrived without a host", function()
      apply('now("x", AB)', "B")
      append "B"
      assert.matches("no longer handles 'B'.*some are waiting", run 'now("x", A)')
    end)

    it("is repeated by a seek after a rollback has passed it", function()
      apply('now("x", A)', "A")
      apply('now("x", AB)', "B")
      append "B"
      run 'now("x", A)'
      assert.matches("passed events of type 'B'.*17 and 24", app:ok "status")
      run 'now("x", AB)'
      assert.equal(8, app:count "CONSUMER_UNDELIVERED_MESSAGES")
      app:ok("pause", "x")
      app:ok("seek", "x", "16")
      app:ok("resume", "x")
      run 'now("x", AB)'
      assert_once()
      assert.not_matches("passed events", app:ok "status")
    end)
  end)
end)
