-- Synchronous and deferred listeners, and the operations on jobs.
-- Tags: #asan
local dialect = require "spec.support.dialect"
local jobs = require "spec.support.jobs"

local PICKY = 'function(_, _, n) if n == "a1" then error "no" end end'

dialect.each(function(database)
  local rig
  local function start(declarations, settings) rig = jobs.rig(database, declarations, settings) end
  local function after(duration)
    rig.host:advance(duration)
    rig:run()
  end

  after_each(function() rig:close() end)

  it("keeps the jobs of a paused listener until it is resumed, also after a rename", function()
    start 'typed "Said", listen("a", {}), listen("other", {})'
    rig.say "x"
    assert.matches("moontide jobs pause", rig.app:moontide("pause", "a").err)
    assert.matches("no deferred listener 'typo'", rig.app:moontide("jobs", "pause", "typo").err)
    assert.matches("'a' is paused", rig.app:ok("jobs", "pause", "a"))
    assert.equal(0, rig.host:call("jobs.pause", { listener = "a" }).changed)
    rig.say "y"
    rig.app:ok("run", "--until-idle")
    rig.declare 'typed "Said", listen("b", { renamed_from = "a" })'
    rig:run()
    assert.same({ "x y", "x pending 0, y pending 0" }, { rig.noted "other", rig.jobs() })
    assert.matches("'b' is paused", table.concat(rig.host:call("status").problems))
    assert.equal(1, rig.host:call("jobs.resume", { listener = "b" }).changed)
    rig:run()
    assert.same({ "x y", false }, { rig.noted "b", rig.host:call("jobs.counts").jobs[1].paused })
  end)

  describe("an emit", function()
    it("commits its event, jobs and synchronous effects with the emitter, or none of them", function()
      start [[typed "Said", listen("now", { delivery = "sync" }, function(_, _, n) assert(n ~= "refused") end),
        listen("a", {}), listen("b", {}),
        listen("emitter", { type = "Log", start = "beginning" }, function(event, ctx, n)
          ctx:try(function() ctx:emit("Said", { n = "undone" }) error "undo" end)
          pcall(ctx.emit, ctx, "Said", event.payload)
          assert(#ctx:query('SELECT 1 FROM ledger WHERE "key" = ?', n) == 2 and n ~= "late")
        end)]]
      for _, n in ipairs { "x", "refused", "late", "y" } do rig:append(n, "Log", { n = n }) end
      rig:run()
      assert.error_matches(function() rig.say "refused" end, "synchronous listener failed: error: handlers/spec.lua")
      for _, name in ipairs { "emitter", "now", "a", "b" } do assert.equal("x y", rig.noted(name)) end
      assert.same({ 2, 4, 2 }, { rig.count "typed_said", rig.count "MOONTIDE_JOBS", #rig:undelivered() })
    end)

    it("nests at most 16 synchronous listeners", function()
      start [[typed "Said", listen("loop", { delivery = "sync" }, function(_, ctx, n)
        if #n > 1 then ctx:emit("Said", { n = n:sub(2) }) end
      end)]]
      assert.error_matches(function() rig.say(("x"):rep(17)) end, "more than 16 deep")
      rig.say(("x"):rep(16))
      assert.equal(16, rig.count "ledger")
    end)

    it("works in a saga, and passes the correlation on", function()
      start [[typed "Said", listen("now", { delivery = "sync" }), listen("a", {}, function(event, ctx)
          ctx:emit("Seen", event.metadata)
        end),
        moontide.saga "s" { id = moontide.by "n", starts = { "Log" }, on = { Log = function(saga, event, ctx)
          ctx:emit("Said", event.payload)
          saga:complete()
        end } }]]
      local cause = rig:append("x", "Log", { n = "x" })
      rig.host:run()
      local seen = rig.host:emitted("Seen")[1]
      assert.same({ "x x", "x", cause.id }, { rig.noted(), seen.payload.saga_id, seen.metadata.correlation_id })
    end)
  end)

  describe("a job", function()
    it("is retried with bounded backoff and then fails, without affecting others", function()
      start('typed "Said", listen("good", {}), listen("bad", {}, ' .. PICKY .. ")")
      rig.say "a1 a2"
      rig:run()
      assert.same({ "a1 a2", "a2" }, { rig.noted "good", rig.noted "bad" })
      for _, step in ipairs { { "50m", "pending 1" }, { "11m", "pending 2" }, { "80m", "pending 2" },
        { "11m", "failed 3" }, { "9h", "failed 3" } } do
        after(step[1])
        assert.equal("a1 " .. step[2], rig.jobs())
      end
      local job = rig.host:jobs()[1]
      assert.is_true(job.created_at < job.last_attempt_at and job.failed_at ~= nil and job.next_attempt_at == nil)
      assert.matches("listener 'bad' has 1 failed job", rig.app:moontide("status").out)
      assert.matches("--payload searches payloads", rig.app:moontide("jobs", "--text", '"n"').err, 1, true)
      assert.matches('spec.lua:%d+: no.*{"n":"a1"}', rig.app:ok("jobs", "show", job.id))
      rig.declare 'typed "Said", listen("bad", {})'
      assert.equal("1 job queued\n", rig.app:ok("jobs", "retry", "--all"))
      rig.host:run()
      assert.same({ "a2 a1", "a1 done 1" }, { rig.noted "bad", rig.jobs { id = job.id } })
      assert.is_string(rig.host:jobs({ id = job.id })[1].retried_at)
    end)

    it("is rolled back alone, however it fails in a batch", function()
      start [[typed "Said", listen("a", {}, function(_, ctx, n)
        ctx:emit("Seen", n)
        if n == "queued" then ctx:execute "INSERT INTO ledger (consumer) VALUES (NULL)" end
        if n == "written" then ctx:update "DELETE FROM ledger" error "no" end
        if n == "permanent" then error(moontide.permanent "no") end
      end)]]
      rig.say "a queued b written c permanent d"
      rig:run()
      assert.same({ "a b c d", 4 }, { rig.noted(), #rig.host:emitted() })
      assert.equal("queued pending 1, written pending 1, permanent failed 1", rig.jobs())
      assert.matches("^sql: handlers/spec.lua:%d+", rig.host:jobs()[1].last_error)
    end)

    it("is recovered when its lease expires, unless that was its last attempt", function()
      start 'typed "Said", listen("a", {})'
      rig.say "a b"
      rig:query [[UPDATE MOONTIDE_JOBS SET status = 'running', claim_token = id,
        attempts = CASE ordering_key WHEN 'a' THEN 1 ELSE 3 END]]
      after "1s"
      assert.same({ "a", "a done 2", "b failed 3" }, { rig.noted(), rig.jobs { status = "done" }, rig.jobs() })
      assert.matches("^crash: ", rig.host:jobs()[1].last_error)
    end)

    it("runs alone after its lease has expired, whatever the text of its error", function()
      start [[typed "Said", listen("a", {}, function(_, ctx)
        local waiting = ctx:query "SELECT id FROM MOONTIDE_JOBS WHERE status = 'pending'"
        note("waiting", { payload = { n = tostring(#waiting) } }, ctx)
      end)]]
      rig.say "a b c"
      rig:query [[UPDATE MOONTIDE_JOBS SET status = 'running', claim_token = id, attempts = 1
        WHERE ordering_key <> 'c']]
      rig.host:call("jobs.pause", { listener = "a" })
      after "1s"
      rig:query "UPDATE MOONTIDE_JOBS SET last_error = 'erased' WHERE last_error IS NOT NULL"
      rig.host:call("jobs.resume", { listener = "a" })
      rig:run()
      assert.equal("2 1 0", rig.noted "waiting")
    end)

    it("fails after max_age, which a retry starts again", function()
      start 'typed "Said", listen("a", { max_age = "1h" })'
      rig.say "a"
      after "2h"
      assert.equal("a failed 0", rig.jobs())
      rig.host:call("jobs.retry", { key = "a" })
      rig:run()
      assert.equal("a", rig.noted())
    end)

    it("is blocked without its listener or handler, at no cost in attempts", function()
      start 'typed "Said", listen("old", {})'
      rig.say "a"
      for _, others in ipairs { "", 'typed "Other", listen("old", { type = "Other" })', 'listen("new", {})' } do
        rig.declare('typed "Said", ' .. others, { accept = true })
        after "1d"
        assert.equal("a blocked 0", rig.jobs { status = "blocked" })
      end
      assert.matches("'old' has 1 blocked job", rig.app:moontide("status").out)
      rig.declare 'typed "Said", listen("new", { renamed_from = "old" })'
      rig.host:run()
      assert.same({ "a", "" }, { rig.noted "new", rig.jobs() })
    end)

    it("runs when its handler returns", function()
      start 'typed "Said", listen("old", {})'
      rig.say "a"
      rig.declare 'typed "Said", typed "Other", listen("old", { type = "Other" })'
      after "1d"
      assert.equal("blocked", rig:value "SELECT status AS value FROM MOONTIDE_JOBS")
      rig.declare 'typed "Said", listen("old", {})'
      rig.host:run()
      assert.same({ "a", "" }, { rig.noted(), rig.jobs() })
    end)

    it("holds its key while it is unfinished, with ordered", function()
      start('typed "Said", listen("a", { ordered = true }, ' .. PICKY .. ")")
      rig.say "a1 a2 b1 a3 b2 b3"
      for _ = 1, 3 do after "2h" end
      assert.same({ "b1 b2 b3", "a1 failed 3, a2 pending 0, a3 pending 0" }, { rig.noted(), rig.jobs() })
      assert.equal(1, rig.host:call("jobs.delete", { listener = "a" }).changed)
      rig.host:run()
      assert.equal("b1 b2 b3 a2 a3", rig.noted())
      rig.say "a1 a4"
      rig:run()
      rig.declare 'typed "Said", listen("a", {})'
      rig:run()
      assert.equal("a1 pending 1", rig.jobs())
    end)

    it("obeys the rate, as does a message of a topic", function()
      start [[typed "Said", listen("a", { rate = "2/h" }),
        listen("log", { type = "Log", start = "beginning", rate = "2/h" })]]
      rig.say "a b c"
      for _, n in ipairs { "a", "b", "c" } do rig:append(n, "Log", { n = n }) end
      for _, step in ipairs { { 0, "a" }, { "20m", "a" }, { "5h", "a b" }, { "31m", "a b c" } } do
        after(step[1])
        assert.same({ step[2], step[2] }, { rig.noted "a", rig.noted "log" })
      end
    end)
  end)

  it("replays recorded events to one listener, over several pages", function()
    local lines = {}
    for n = 1, 1100 do lines[n] = ('{"type":"Said","key":"k%d","payload":{"n":"%04d"}}\n'):format(n % 100, n) end
    start 'typed("Said", true)'
    rig.app:ok("emit", { stdin = table.concat(lines) })
    rig.declare 'typed("Said", true), listen("a", {}), listen("b", {})'
    assert.equal("", rig.jobs())
    assert.equal(0, rig.app:json("jobs", "replay", "a", "--since", "2999-01-01T00:00:00Z").changed)
    assert.equal(1100, rig.app:json("jobs", "replay", "a").changed)
    assert.equal(0, rig.host:call("jobs.replay", { listener = "a" }).changed)
    assert.equal(1100, #rig.host:jobs())
    rig.host:run()
    for n, entry in ipairs(rig:ledger()) do assert.equal(("%04d:0"):format(n), entry) end
    assert.equal(11, rig.host:call("jobs.replay", { listener = "a", key = "k7" }).changed)
    rig.host:run()
    assert.same({ 1111, 1100 }, { rig.count "ledger", rig.count "MOONTIDE_JOBS" })
  end)

  it("replays only the events without a job with --missing, unless their jobs may have expired", function()
    start 'typed("Said", true)'
    rig.say "a b"
    rig.declare 'typed("Said", true), listen("a", {})'
    rig.say "c"
    rig:run()
    local function replay(args)
      args.listener, args.missing = "a", true
      return rig.host:call("jobs.replay", args)
    end
    assert.same({ 2, 1 }, { #replay { dry_run = true }.rows, rig.count "MOONTIDE_JOBS" })
    assert.same({ changed = 2 }, replay {})
    rig:run()
    assert.same({ 0, 3 }, { replay {}.changed, rig.count "ledger" })
    rig:reopen { jobs = { keep = "1d" } }
    after "2d"
    assert.equal(0, rig.count "MOONTIDE_JOBS")
    assert.error_matches(function() replay {} end, "older than jobs.keep")
    assert.equal(0, replay { since = "1d" }.changed)
    rig:reopen { jobs = { keep = "30d" } }
    assert.error_matches(function() replay {} end, "older than jobs.keep")
    after "2d"
    assert.equal(3, replay { ["until"] = "1d" }.changed)
  end)

  it("expires jobs and recorded events separately, and keeps those with work left", function()
    start(('typed("Said", true), typed "Brief", listen("a", {}, %s), listen("b", { type = "Brief" })'):format(PICKY))
    local function counts() return { rig.count "MOONTIDE_JOBS", rig.count "typed_said", rig.count "typed_brief" } end
    rig.say "a1 b"
    rig.say("c", "Brief")
    rig:run()
    after "300d"
    assert.same({ 3, 2, 1 }, counts())
    rig:reopen { jobs = { keep = "1d" }, recorded = { keep = "7d" } }
    after "23h"
    assert.same({ 3, 2, 1 }, counts())
    after "2h"
    assert.same({ 1, 2, 0 }, counts())
    after "7d"
    assert.same({ 1, 1, 0 }, counts())
  end)
end)
