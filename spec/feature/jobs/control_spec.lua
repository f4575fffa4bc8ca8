-- Snoozing, throttling, on_failed, priorities and limits of deferred listeners.
local dialect = require "spec.support.dialect"
local jobs = require "spec.support.jobs"

local TELL = [[on_failed = function(event, failure, ctx)
  local n = event.payload.n or "unreadable"
  ctx:emit("Failed", { text = ("%s %s %d"):format(n, failure.class, failure.attempts) })
  if n == "raises" then error "hook broke" end
  if n == "sql" then ctx:execute "INSERT INTO ledger (consumer) VALUES (NULL)" end
  if n == "calls" then ctx:http { url = "https://mail.test/hook" } end
end]]

dialect.each(function(database)
  local rig
  local function start(declarations)
    rig = jobs.rig(database, 'typed "Said", ' .. declarations, { http = { allow = { "mail.test" } } })
  end
  local function after(duration)
    rig.host:advance(duration)
    rig:run()
  end
  local function told()
    local list = {}
    for i, event in ipairs(rig.host:emitted "Failed") do list[i] = event.payload.text end
    table.sort(list)
    return table.concat(list, ", ")
  end
  -- Leaves a job as a dead worker would.
  local function abandon(key, attempts)
    rig.host:query(("UPDATE MOONTIDE_JOBS SET status = 'running', attempts = %d WHERE ordering_key = '%s'")
      :format(attempts, key))
  end

  after_each(function() rig:close() end)

  it("snoozes a job without using an attempt or releasing its key", function()
    start [[listen("a", { ordered = true }, function(_, ctx, n)
        if n == "bad" then moontide.snooze(-1) end
        if n == "a1" and #ctx:query("SELECT 1 FROM ledger WHERE \"key\" = 'go'") == 0 then
          ctx:try(function() moontide.snooze "10m" end)
        end
      end),
      listen("log", { type = "Log", start = "beginning" }, function() moontide.snooze(1) end)]]
    rig.say "a1 a2"
    for _ = 1, 4 do after "11m" end
    assert.same({ "", "a1 pending 0, a2 pending 0" }, { rig.noted(), rig.jobs() })
    assert.matches("^snooze: handlers/spec.lua:%d+: snoozed for 600s$", rig.host:jobs()[1].last_error)
    assert.same({}, rig.host:jobs()[1].errors)
    rig.say "go bad"
    rig:append("x", "Log", { n = "x" })
    after "9m"
    assert.equal("go", rig.noted())
    after "2m"
    assert.equal("go a1 a2", rig.noted())
    assert.matches("positive duration", rig.host:jobs()[1].last_error)
    assert.matches("only the handler of a deferred listener", rig:undelivered()[1].reason)
  end)

  it("snoozes on status 429 and starts no other job until Retry-After has passed", function()
    start [[listen("a", { throttle = true }, function(_, ctx, n)
      ctx:http { url = "https://mail.test", path = { n } }
    end)]]
    rig.host:mock_http("https://", {})
    rig.host:mock_http("https://mail.test/x", { status = 429, headers = { ["Retry-After"] = "600" }, times = 4 })
    rig.say "x"
    rig:run()
    rig.say "y"
    after "9m"
    assert.same({ 1, "x pending 0, y pending 0" }, { #rig.host:requests(), rig.jobs() })
    for _ = 1, 4 do after "11m" end
    assert.same({ "y x", "x done 1, y done 1" }, { rig.noted(), rig.jobs { status = "done" } })
  end)

  it("reports the wait after status 429, and lets an operator end it", function()
    start [[listen("a", { throttle = true }, function(_, ctx, n)
      ctx:http { url = "https://mail.test", path = { n } }
    end)]]
    local function refuse(key, seconds)
      rig.host:mock_http("https://mail.test/" .. key,
        { status = 429, headers = { ["Retry-After"] = seconds }, times = 1 })
      rig.say(key)
      rig:run()
      rig.say(key .. "2")
      rig:run()
    end
    local function notes() return table.concat(rig.host:call("status").notes, "\n") end
    rig.host:mock_http("https://", {})
    refuse("x", "86400")
    assert.equal("", rig.noted())
    assert.matches("listener 'a' starts no job for", notes())
    rig.host:call("jobs.retry", { listener = "a", status = "pending" })
    rig:run()
    assert.same({ "x x2", "" }, { rig.noted(), notes() })
    refuse("y", "60") -- the former wait does not return
    after "2m"
    assert.equal("x x2 y y2", rig.noted())
    refuse("z", "86400")
    rig.host:call("jobs.resume", { listener = "a" })
    rig:run()
    assert.equal("x x2 y y2 z2", rig.noted())
  end)

  describe("on_failed", function()
    it("runs once after the last attempt, a permanent error, an expiry, a crash or an unreadable event", function()
      start([[listen("a", { max_age = "9h", ]] .. TELL .. [[ }, function(_, _, n)
        error(n == "never" and moontide.permanent "no" or "no")
      end)]])
      rig.say "tries never crashed gone"
      abandon("crashed", 3)
      rig.host:query "DELETE FROM typed_said WHERE n = 'gone'"
      for _ = 1, 3 do after "2h" end
      rig.say "old"
      after "10h"
      assert.equal("crashed crash 3, never error 1, old expired 0, tries error 3, unreadable decode 1", told())
      assert.equal(5, rig.host:call("jobs.counts").jobs[1].failed)
      rig.host:call("jobs.retry", { key = "never" })
      rig:run()
      assert.equal(6, #rig.host:emitted "Failed")
    end)

    it("cannot prevent the record, and its own failure is kept with the job's", function()
      start([[listen("a", { ]] .. TELL .. [[ }, function(_, ctx, n)
        if n == "calls" then ctx:http { url = "https://mail.test/handler" } end
        error(moontide.permanent "no")
      end)]])
      rig.host:mock_http("https://", {})
      rig.say "raises fine sql calls"
      rig:run()
      assert.equal("calls error 1, fine error 1", told())
      assert.equal("raises failed 1, fine failed 1, sql failed 1, calls failed 1", rig.jobs())
      local list, requests = rig.host:jobs(), rig.host:requests()
      assert.matches(": no; on_failed also failed: error: .*hook broke$", list[1].last_error)
      assert.matches(": no$", list[2].last_error)
      assert.matches("on_failed also failed: sql: ", list[3].last_error)
      assert.matches("hook broke", rig:log())
      assert.equal(2, #requests)
      assert.not_equal(requests[1].headers["idempotency-key"], requests[2].headers["idempotency-key"])
    end)

    it("is started again after a crash, but only three times", function()
      start([[listen("a", { ]] .. TELL .. " })")
      for key, tries in pairs { again = 2, spent = 3 } do
        rig.host:emit("Said", { n = key }, { key = key, unique = key })
        abandon(key, 1)
        rig.host:query(("UPDATE MOONTIDE_JOBS SET gave_up = 'error: no', hook_tries = %d"
          .. " WHERE unique_text = '%s'"):format(tries, key))
      end
      after "5m"
      assert.same({ "", "again error 1" }, { rig.noted(), told() })
      assert.matches("^error: no; on_failed also failed: crash", rig.host:jobs({ key = "spent" })[1].last_error)
    end)
  end)

  it("keeps the latest 20 errors of a job", function()
    start 'listen("a", { retry = { attempts = 22, delay = 0 } }, function(_, ctx) error("no\\n" .. ctx.attempt) end)'
    rig.say "x"
    rig:run()
    local job = rig.host:jobs()[1]
    assert.same({ 20, 3, job.last_error }, { #job.errors, job.errors[1].attempt, job.errors[20].error })
    assert.matches("attempt 21  %d+%-", rig.app:ok("jobs", "show", job.id))
  end)

  it("runs a lower priority number first, also after a delay or a retry", function()
    start [[listen("late", { priority = 1 }), listen("a", { batch = 1 }, function(_, ctx, n)
      assert(n ~= "retried" or ctx.attempt > 1)
    end)]]
    local function say(n, options) rig.host:emit("Said", { n = n }, options) end
    say("retried", { priority = -1 })
    rig:run()
    say("last", { priority = 100 })
    rig.host:advance "2h"
    say("plain", {})
    say("first", { priority = -100, after = "1m" })
    rig.host:advance "2m"
    assert.equal(rig.host:jobs({ listener = "late" })[1].created_at,
      rig.host:call("jobs.counts").jobs[2].oldest_at)
    rig:run()
    assert.equal("retried first retried plain last first plain last", rig.noted())
  end)

  it("passes a key's place to a held job when a job fails", function()
    start 'listen("a", { key_concurrency = 1 }, function(_, _, n) assert(n ~= "a1" and n ~= "a2") end)'
    rig.say "a1 a2 a3 a4 b1"
    rig:run()
    assert.same({ "b1 a3 a4", "a1 pending 1, a2 pending 1" }, { rig.noted(), rig.jobs() })
  end)
end)
