-- A replay counts the jobs that were cancelled, and can leave them out.
local dialect = require "spec.support.dialect"
local jobs = require "spec.support.jobs"

local CANCEL = [[typed "Cancel",
  listen("cancel", { type = "Cancel" }, function(_, ctx, n) ctx:cancel_jobs(n) end),]]
local SAID = CANCEL .. 'typed("Said", true), '
local ROWS = "MOONTIDE_STATE WHERE kind = 'job-cancelled'"

dialect.each(function(database)
  local rig

  local function later(n, unique, more)
    local options = more or {}
    options.key, options.after, options.unique = n, "1h", unique
    rig.host:emit("Said", { n = n }, options)
  end

  local function after(duration)
    rig.host:advance(duration)
    rig:run()
  end

  --- The numbers of queued and of cancelled jobs.
  local function replay(args)
    args.listener = args.listener or "a"
    local result = rig.host:call("jobs.replay", args)
    return { result.changed, result.cancelled or 0 }
  end

  --- Listener "a" runs "kept" and "new", and gets no job for "cancelled", "dropped" and "replaced".
  local function start(settings)
    rig = jobs.rig(database, SAID .. 'listen("a", {})', settings)
    later("cancelled", "c")
    later("kept", "k")
    later("dropped", "k")
    later("replaced", "r")
    later("new", "r", { replace = true })
    rig.say("c", "Cancel")
    rig:run()
    after "2h"
    assert.equal("kept new", rig.noted "a")
  end

  after_each(function() rig:close() end)

  describe("a replay", function()
    it("runs cancelled, replaced and dropped jobs, and counts them once", function()
      start()
      assert.matches("includes 3 cancelled jobs; --skip-cancelled",
        rig.app:expect(0, "jobs", "replay", "a", "--dry-run").err, 1, true)
      assert.same({ 1, 1 }, replay { key = "dropped" })
      assert.same({ 2, 2 }, replay { missing = true })
      rig:run()
      assert.equal("kept new cancelled dropped replaced", rig.noted "a")
      assert.same({ { 5, 0 }, 0 }, { replay { skip_cancelled = true }, rig.count(ROWS) })
    end)

    it("leaves them out on request, each time", function()
      start()
      local result = rig.app:expect(0, "jobs", "replay", "a", "--missing", "--skip-cancelled")
      assert.same({ "0 jobs queued\n", "the replay leaves out 3 cancelled jobs\n" }, { result.out, result.err })
      assert.same({ 2, 3 }, replay { skip_cancelled = true, dry_run = true })
      assert.same({ 2, 3 }, replay { skip_cancelled = true })
      rig:run()
      assert.equal("kept new kept new", rig.noted "a")
    end)

    it("leaves out jobs that were merged within one batch", function()
      rig = jobs.rig(database, SAID .. 'listen("a", {})')
      rig.app:ok("emit", { stdin = ('{"type":"Said","payload":{"n":"x"},"unique":"u","replace":true}\n'):rep(1100) })
      assert.same({ 0, 1099 }, replay { skip_cancelled = true })
    end)

    it("follows a rename, but leaves out nothing for a new listener", function()
      start()
      rig.declare(SAID .. 'listen("b", { renamed_from = "a" }), listen("audit", {})')
      rig:run()
      assert.same({ 0, 3 }, replay { listener = "b", missing = true, skip_cancelled = true })
      assert.same({ 5, 0 }, replay { listener = "audit", missing = true, skip_cancelled = true })
    end)

    it("takes neither a deleted job nor another type's event with the same id for a cancelled one", function()
      local id = "0190a6b0-0000-7000-8000-000000000001"
      rig = jobs.rig(database, SAID .. [[typed("Told", true), moontide.listener "a" { delivery = "deferred",
        on = { Said = function() end, Told = function() end } }]])
      later("cancelled", "c", { id = id })
      rig.host:emit("Told", { n = "told" }, { id = id, unique = "t" })
      rig.say("c", "Cancel")
      rig:run()
      assert.equal(1, rig.host:call("jobs.delete", { listener = "a", status = "done" }).changed)
      assert.same({ 1, 1 }, replay { missing = true, skip_cancelled = true })
      assert.equal("told pending 0", rig.jobs())
    end)
  end)

  describe("the record of a cancelled job", function()
    it("is deleted with its event, and no earlier", function()
      start { jobs = { keep = "1d" }, recorded = { keep = "9d" } }
      after "2d"
      assert.same({ 0, 3 }, { rig.count "MOONTIDE_JOBS", rig.count(ROWS) })
      later("first", "u")
      later("second", "u")
      after "8d"
      assert.equal(1, rig.count(ROWS))
    end)

    it("is not stored for a type that cannot be replayed", function()
      rig = jobs.rig(database, 'typed "Said", listen("a", {})')
      later("first", "u")
      later("second", "u", { replace = true })
      assert.equal(0, rig.count(ROWS))
    end)
  end)
end)
