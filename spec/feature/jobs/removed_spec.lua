-- A deferred listener keeps getting jobs while the current release lacks its handler.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"

local PRELUDE = [[local m = require "moontide"
local function note(name)
  return function(e, ctx) ctx:execute("INSERT INTO seen VALUES (?, ?)", name, e.payload.n) end
end
local function typed(name) return m.event_type(name) { store = "typed", fields = { n = m.types.integer() } } end
return { typed "Due", typed "Other", ]]

local function listener(name, types, options)
  local on = (types or "Due"):gsub("%a+", ("%%0 = note %q,"):format(name))
  return ('m.listener %q { delivery = "deferred", on = { %s }, %s },'):format(name, on, options or "")
end

local WELCOME, BOTH = listener "welcome", listener("welcome", "Due Other")
local RENAMED = listener("greet", nil, 'renamed_from = "welcome"')

dialect.each(function(database)
  describe("a removed job handler", function()
    local app, emitted

    before_each(function()
      app, emitted = application.new { database = database }, 0
      app.db:execute "CREATE TABLE seen (name VARCHAR(20), n INTEGER)"
    end)

    after_each(function() app:close() end)

    local function write(script) app:write("handlers/c.lua", PRELUDE .. script .. " }") end

    local function deploy(...)
      for _, script in ipairs { ... } do
        write(script)
        app:ok "deploy"
        app:ok("run", "--until-idle")
      end
    end

    local function emit(name, ...)
      emitted = emitted + 1
      local words = { "emit", ... }
      words[#words + 1] = { stdin = ('{"type":"%s","key":"k","payload":{"n":%d}}'):format(name or "Due", emitted) }
      app:ok(unpack(words))
    end

    local function plan(script)
      write(script)
      return app:ok "plan"
    end

    local function seen()
      local list = {}
      for i, row in ipairs(app.db:query "SELECT name, n FROM seen ORDER BY n, name") do list[i] = row.name .. row.n end
      return table.concat(list, " ")
    end

    local function blocked() return #app:json("jobs", "--status", "blocked").jobs end

    local function status()
      local report = app:json "status"
      return table.concat(report.problems, "\n") .. table.concat(report.notes, "\n")
    end

    it("gets the jobs of the events between a rollback and its return", function()
      local crm = listener "crm"
      deploy(crm)
      emit()
      deploy(crm .. WELCOME, crm)
      emit()
      app:ok("run", "--until-idle")
      assert.same({ "crm1 crm2", 1 }, { seen(), blocked() })
      deploy(crm .. WELCOME)
      assert.same({ "crm1 crm2 welcome2", 0, "" }, { seen(), blocked(), status() })
    end)

    it("is reported with its remedy, which ends its jobs", function()
      deploy(WELCOME)
      assert.matches("is declared; deploy scripts without it", app:fails(3, "unsubscribe", "welcome"))
      local sentence = "'welcome' has no handler for events of type 'Due'.*`moontide unsubscribe welcome`"
      assert.matches("unhandled %(warn%).*" .. sentence, plan "")
      deploy ""
      assert.equal("", app:ok "plan")
      assert.matches(sentence, status())
      emit()
      emit("Due", "--after", "1h")
      assert.matches("has 2 blocked jobs", status())
      assert.matches("'welcome' is unsubscribed; removed: 2 jobs", app:ok("unsubscribe", "welcome"))
      emit()
      assert.same({ 0, "" }, { app:count "MOONTIDE_JOBS", status() })
    end)

    it("gets jobs from handlers, commands, HTTP, SQL and schedules #wide", function()
      local emitters = [[m.listener "relay" { start = "beginning",
          on = { Logged = function(_, ctx) ctx:emit("Due", { n = 1 }) end } },
        m.aggregate "door" { apply = { Opened = function() end },
          commands = { open = function() return { m.event "Opened", m.event("Due", { n = 2 }) } end } },
        m.schedule "s" { every = "1h", emit = "Due", payload = { n = 5 } },]]
      deploy(emitters .. WELCOME, emitters)
      app:append { { aggregate_id = "a", type = "Logged" } }
      app:ok("command", "door", "d", "open")
      app.db:execute(database.sql_dialect:find "^mysql" and [[CALL moontide_enqueue('Due', '{"n": 4}', NULL)]]
        or [[INSERT INTO MOONTIDE_JOB_REQUESTS (event_type, payload) VALUES ('Due', '{"n": 4}')]])
      app.db:execute "UPDATE MOONTIDE_SCHEDULES SET next_at = seen_at"
      app:configure 'clock_offset = "1h"'
      local api = http.serve(app)
      assert.equal(200, api:post("/v1/emit", '[{"type":"Due","payload":{"n":3}}]').code)
      api:stop()
      app:ok("run", "--until-idle")
      assert.equal(5, blocked())
      deploy(emitters .. WELCOME)
      assert.equal("welcome1 welcome2 welcome3 welcome4 welcome5", seen())
    end)

    if database.name ~= "sqlite" then return end

    it("keeps the delay and the unique text of its jobs", function()
      deploy(WELCOME, "")
      for _ = 1, 2 do app:ok("emit", { stdin = '{"type":"Due","payload":{"n":1},"after":"1h","unique":"u"}' }) end
      deploy(WELCOME)
      assert.same({ "", 1 }, { seen(), #app:json("jobs", "--status", "scheduled").jobs })
    end)

    it("gets the jobs of one removed type, also under a new name", function()
      deploy(BOTH, listener("welcome", "Other"))
      emit()
      deploy(listener("it's new", "Other", 'renamed_from = "welcome"'))
      emit()
      app:ok("run", "--until-idle")
      assert.equal(2, blocked())
      assert.matches([[unsubscribe 'it'\''s new']], status(), 1, true)
      deploy(listener("it's new", "Due Other"))
      assert.equal("it's new1 it's new2", seen())
    end)

    it("holds back an ordered key until the type is unsubscribed, and keeps the other types", function()
      deploy(listener("welcome", "Due Other", "ordered = true"))
      assert.matches("hold back the later jobs", plan(listener("welcome", "Other", "ordered = true")))
      app:ok "deploy"
      emit()
      emit "Other"
      app:ok("run", "--until-idle")
      assert.equal("", seen())
      assert.matches("no longer handles; removed: 1 job", app:ok("unsubscribe", "welcome"))
      emit()
      emit "Other"
      app:ok("run", "--until-idle")
      assert.same({ "welcome2 welcome4", 0 }, { seen(), blocked() })
    end)

    it("is owed nothing after a rename, the rollback of one, or a change to synchronous delivery", function()
      deploy(WELCOME)
      for _, history in ipairs { { RENAMED }, { WELCOME }, { RENAMED, listener "greet", WELCOME },
        { (WELCOME:gsub("deferred", "sync")) } } do
        deploy(unpack(history))
        emit()
        app:ok("run", "--until-idle")
        assert.equal("", status())
      end
      assert.equal("greet1 welcome2 welcome3 welcome4", seen())
    end)

    it("causes a warning if another one replaces it without renamed_from", function()
      local audit = listener "audit"
      deploy(WELCOME .. audit)
      assert.matches("moved %(warn%).*'greet' replaces 'welcome'.*set renamed_from", plan(listener "greet" .. audit))
      assert.matches("'greet' replaces 'welcome'.*unsubscribe the former",
        plan(listener "greet" .. listener("welcome", "Other") .. audit))
      for _, innocent in ipairs { audit, WELCOME .. audit .. listener "greet", listener("greet", "Other") .. audit,
        RENAMED .. audit, listener("log", nil, 'renamed_from = "audit"') } do
        assert.not_matches("replaces", plan(innocent))
      end
    end)

    it("is not removed by another application, which also creates its jobs", function()
      app:configure 'application = "one"'
      deploy(WELCOME .. 'm.schedule "s" { every = "1h", emit = "Other", payload = { n = 0 } },')
      app:configure 'application = "two"'
      assert.not_matches("has no handler", plan(listener("crm", "Other")))
      app:ok "deploy"
      emit()
      assert.same({ 1, 1 }, { app:count "MOONTIDE_JOBS WHERE listener = 'welcome'", app:count "MOONTIDE_SCHEDULES" })
      assert.not_matches("has no handler", status())
    end)
  end)
end)
