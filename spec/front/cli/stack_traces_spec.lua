-- The stack traces of jobs, deadlines and inbox letters. debug_letter_spec.lua has those of messages.
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

-- The kit adds two lines before these.
local HANDLERS = [[
local function check(name) if name then error("unknown: " .. name) end end
local function job(event) check(event.payload.name) end
local function late(_, deadline) check(deadline.payload.name) end
local function map(message) check(message.payload.name) end
return {
  moontide.event_type "Said" { store = "typed", fields = { name = t.text() } },
  moontide.listener "mail" { delivery = "deferred", on = { Said = job }, on_failed = function() error "hook" end },
  moontide.saga "wait" { id = moontide.by "name", starts = { "Go" }, deadlines = { late = late },
    on = { Go = function(saga, event) saga:deadline("late", "1h", event.payload) end } },
  moontide.inbox "in" { from = "redis:in", map = map },
}
]]
local REASON = "handlers/spec.lua:3: unknown: "

local function trace(line) return "handlers/spec.lua:3 in check\nhandlers/spec.lua:" .. line end

dialect.each(function(database)
  describe("a job, a deadline and an inbox letter", function()
    local rig

    local function fail(name)
      rig.host:emit("Said", { name = name })
      rig:append(name, "Go", { name = name })
      rig.host:deliver("in", { id = name, type = "T", payload = { name = name } })
      rig:run()
      rig.host:advance "2h"
      rig:run()
    end

    local function failures(name)
      local function call(op, args) return rig.host:call(op, args or { text = "unknown: " .. name }) end
      return call("jobs.show", { id = call("jobs.list").jobs[1].id }).jobs[1], call("deadlines.show").deadlines[1],
        call("inbox.show", { id = call("inbox.list").dead_letters[1].id })
    end

    local function traces(name)
      local job, deadline, letter = failures(name)
      return { job.stack_trace, deadline.stack_trace, letter.stack_trace }
    end

    before_each(function() rig = kit.start(database, HANDLERS, { retry = { attempts = 1 } }) end)
    after_each(function() rig:close() end)

    it("have a stack trace apart from the reason", function()
      fail "Ada"
      fail "Bob"
      local job, deadline, letter = failures "Ada"
      assert.matches("^error: " .. REASON .. "Ada; on_failed also failed", job.last_error)
      assert.equal("error: " .. REASON .. "Ada", deadline.failure_reason)
      assert.equal("map failed: " .. REASON .. "Ada", letter.reason)
      assert.same({ trace(4), trace(5), trace(6) }, traces "Ada")
      assert.equal(trace(4), rig.host:jobs()[1].stack_trace)
      assert.equal(trace(5), rig.host:call("sagas.show", { type = "wait", id = "Ada" }).deadlines[1].stack_trace)
      for subcommand, id in pairs { jobs = job.id, deadlines = deadline.id, inbox = letter.id } do
        assert.matches("stack trace +handlers/spec.lua:3 in check\n +handlers/spec.lua:%d\n",
          rig.app:ok(subcommand, "show", id))
      end
    end)

    it("have the trace of the last attempt #slow", function()
      fail "Ada"
      fail "Bob"
      rig:script((HANDLERS:gsub("local function job", "\n%0")))
      rig:reload()
      rig.app:ok("inbox", "retry", "--all")
      for _, subject in ipairs { "jobs", "deadlines" } do rig.host:call(subject .. ".retry", { all = true }) end
      rig:run()
      assert.same({ trace(5), trace(6), trace(7) }, traces "Ada")
    end)

    it("have a trace from a worker that has not deployed the scripts #wide", function()
      rig:script [[return moontide.saga "wait" { id = moontide.by "name", starts = { "Go", "Bad" },
        on_error = "dead_letter", retry = { attempts = 1 }, deadlines = { late = function() error "late" end },
        on = { Go = function(saga) saga:deadline("late", "1ms") end, Bad = function() error "bad" end } }]]
      rig.host:close()
      local host = await.running(rig.app, "run", "--workers", "1")
      await.replace_worker(host, rig.app.db, "KILL")
      rig.app:append { { type = "Go", payload = '{"name":"Ada"}' }, { type = "Bad", payload = '{"name":"Bob"}' } }
      await.value(host, rig.app.db, "SELECT count(*) FROM SAGA_DEADLINES AS d, CONSUMER_UNDELIVERED_MESSAGES AS u \z
        WHERE d.stack_trace IS NOT NULL AND u.stack_trace IS NOT NULL", 1)
    end)

    it("lose the failure of a deadline that is retried or set again", function()
      local FAILED = "SAGA_DEADLINES WHERE failure_class = 'error' AND stack_trace IS NOT NULL"
      fail "Ada"
      fail "Bob"
      assert.equal(2, rig.app:count(FAILED))
      rig:append("Bob", "Go", { name = "Bob" })
      rig:run()
      assert.equal(1, rig.host:call("deadlines.retry", { all = true }).changed)
      assert.equal(2, rig.app:count "SAGA_DEADLINES WHERE failure_class IS NULL AND stack_trace IS NULL")
    end)
  end)
end)
