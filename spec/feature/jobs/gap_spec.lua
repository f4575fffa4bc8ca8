-- The events that a deferred listener misses while the deployed scripts lack its handler.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local PRELUDE = [[local m = require "moontide"
local function note(e, ctx) ctx:execute("INSERT INTO seen VALUES (?)", e.payload.n) end
local function typed(name, recorded)
  return m.event_type(name) { store = "typed", recorded = recorded, fields = { n = m.types.integer() } }
end
return { typed("Due", true), typed("Other", true), typed("Brief", false), ]]

local function listener(name, on, options)
  return ('m.listener %q { delivery = "deferred", on = { %s }, %s },'):format(name, on or "Due = note", options or "")
end

local WELCOME = listener "welcome"

dialect.each(function(database)
  describe("a deferred listener whose handler was absent", function()
    local app, emitted

    before_each(function()
      app, emitted = application.new { database = database }, 0
      app.db:execute "CREATE TABLE seen (n INTEGER)"
    end)

    after_each(function() app:close() end)

    local function write(script) app:write("handlers/c.lua", PRELUDE .. script .. " }") end

    local function deploy(...)
      for _, script in ipairs { ... } do
        write(script)
        app:ok("run", "--until-idle")
      end
    end

    local function emit(name)
      emitted = emitted + 1
      app:ok("emit", { stdin = ('{"type":"%s","payload":{"n":%d}}'):format(name or "Due", emitted) })
    end

    local function plan(script)
      write(script)
      return app:ok "plan"
    end

    local function gaps()
      local status, found = app:json "status", {}
      assert.same({}, status.problems)
      for _, note in ipairs(status.notes) do
        if note:find "got no jobs" then found[#found + 1] = note end
      end
      return found
    end

    local function replay(text)
      local words = {}
      for word in assert(text:match "`moontide (jobs replay .-)`", text):gmatch "%S+" do words[#words + 1] = word end
      app:ok(unpack(words))
      app:ok("run", "--until-idle")
    end

    local function seen() return (app.db:value "SELECT n FROM seen ORDER BY n" or ""):gsub("\n", " ") end

    local function miss_one(without, with)
      deploy(with or WELCOME, without or "")
      emit()
    end

    it("gets the jobs of each gap from the command in status, and no others", function()
      deploy ""
      emit() -- before the listener was added
      miss_one()
      deploy(WELCOME)
      emit() -- its job is deleted
      app:ok("jobs", "delete", "--all", "--status", "pending")
      miss_one()
      deploy(WELCOME)
      local found = gaps()
      assert.equal(2, #found)
      replay(found[1])
      assert.same({ found[2] }, gaps())
      replay(found[2])
      assert.same({}, gaps())
      assert.equal("2 4", (seen()))
    end)

    if database.name ~= "sqlite" then return end

    it("is named by the plan of its return, with a command that fills the gap", function()
      miss_one(listener("welcome", "Other = note"), listener("welcome", "Due = note, Other = note"))
      assert.same({}, gaps())
      assert.not_matches("got no jobs", app:ok "plan")
      local both = listener("welcome", "Due = note, Other = note")
      local text = plan(both)
      assert.matches("unhandled %(warn%): listener 'welcome' got no jobs for events of type 'Due' since", text)
      assert.not_matches("'Other'", text)
      deploy(both)
      replay(text)
      assert.equal("1", (seen()))
      assert.same({}, gaps())
    end)

    it("keeps its note after a replay that leaves a part of the gap", function()
      local both = listener("welcome", "Due = note, Other = note")
      miss_one("", both)
      deploy(both, both)
      for _, filter in ipairs { { "--dry-run" }, { "--key", "k" }, { "--type", "Other" }, { "--since", "0s" },
        { "--until", "1h" } } do
        app:ok("jobs", "replay", "welcome", "--missing", unpack(filter))
        assert.equal(1, #gaps(), filter[1])
      end
    end)

    it("gets its command from status if the gap is older than jobs.keep", function()
      miss_one()
      app:configure 'clock_offset = "2h", jobs = { keep = "1h" }'
      assert.matches("`moontide status` prints the replay", plan(WELCOME))
      deploy(WELCOME)
      replay(gaps()[1])
      assert.equal("1", (seen()))
    end)

    it("has a note for seven days if its type is not recorded", function()
      local brief = listener("welcome", "Brief = note")
      deploy(brief, "", brief)
      assert.matches("'Brief' from .*a type that was recorded", gaps()[1])
      app:configure 'clock_offset = "8d"'
      assert.same({}, gaps())
      deploy(brief)
      assert.equal(0, app:count "MOONTIDE_STATE WHERE kind = 'job-gap'")
    end)

    it("has no note without an event, after a rename, or after being synchronous", function()
      deploy(WELCOME, "", WELCOME)
      local renamed, sync = listener("greet", nil, 'renamed_from = "welcome"'), WELCOME:gsub("deferred", "sync")
      for _, between in ipairs { renamed, sync } do
        miss_one(between)
        deploy(between)
        assert.not_matches("got no jobs", plan(WELCOME))
        deploy(WELCOME)
        assert.same({}, gaps())
      end
    end)

    it("keeps its gap under a new name, which the command quotes", function()
      miss_one()
      deploy(listener("it's new", nil, 'renamed_from = "welcome"'))
      assert.matches([[replay 'it'\''s new' --missing]], gaps()[1], 1, true)
    end)

    it("is warned that a replay may repeat the work of its replacement", function()
      for _, history in ipairs { { listener "greet" }, { "", listener "greet" } } do
        deploy(WELCOME, unpack(history))
        assert.matches("'greet' handled that type meanwhile", plan(WELCOME))
      end
    end)

    it("causes a warning if another one replaces it without renamed_from", function()
      local audit = listener "audit"
      deploy(WELCOME .. audit)
      assert.matches("moved %(warn%).*'greet' replaces 'welcome'.*set renamed_from", plan(listener "greet" .. audit))
      assert.matches("'greet' replaces 'welcome'.*stop those hosts",
        plan(listener "greet" .. listener("welcome", "Other = note") .. audit))
      for _, innocent in ipairs { audit, WELCOME .. audit .. listener "greet",
        listener("greet", "Other = note") .. audit,
        listener("greet", nil, 'renamed_from = "welcome"') .. audit, listener("log", nil, 'renamed_from = "audit"') } do
        assert.not_matches("replaces", plan(innocent))
      end
    end)
  end)
end)
