-- Schedules: firing, missed times, operations, and deployments of other versions.
local dialect = require "spec.support.dialect"
local jobs = require "spec.support.jobs"
local process = require "spec.support.process"

local NOW = "2026-01-01T00:00:10Z"

local function schedule(name, keys)
  return ('moontide.schedule "%s" { emit = "Said", payload = { n = "%s" }, %s }'):format(name, name, keys)
end

local function with(...)
  return 'typed "Said", listen("a", {}), ' .. table.concat({ ... }, ", ")
end

dialect.each(function(database)
  local rig
  local function start(declarations) rig = jobs.rig(database, declarations, { now = NOW }) end
  local function after(duration)
    rig.host:advance(duration)
    rig:run()
  end
  -- The due times of a schedule's events, as HH:MM.
  local function fired(name)
    local times = {}
    for _, event in ipairs(rig.host:call("jobs.events", { type = "Said" }).events) do
      if event.metadata.schedule == name then times[#times + 1] = event.occurred_at:sub(12, 16) end
    end
    table.sort(times)
    return table.concat(times, " ")
  end

  after_each(function() rig:close() end)

  it("skips runs while the previous one is unfinished, but not after it has failed", function()
    start('typed "Said", listen("a", {}, function() error(moontide.permanent "no") end), '
      .. schedule("slow", 'every = "5m", overlap = "skip"'))
    rig.host:call("jobs.pause", { listener = "a" })
    for _ = 1, 3 do after "5m" end
    assert.equal("00:05", fired "slow")
    rig.host:call("jobs.resume", { listener = "a" })
    rig:run()
    for _ = 1, 2 do after "5m" end
    assert.equal("00:05 00:20 00:25", fired "slow")
  end)

  it("emits one event per due time, and treats missed times as declared", function()
    start(with(schedule("once", 'every = "5m"'), schedule("all", 'cron = "*/5 * * * *", missed = "all"'),
      schedule("skip", 'every = 300, missed = "skip"')))
    after "289s"
    assert.equal("", rig.noted "a")
    after "1s"
    rig:restart()
    rig:run()
    assert.equal("once all skip", (rig.noted "a"))
    after "17m"
    assert.same({ "00:05 00:20", "00:05 00:10 00:15 00:20", "00:05" }, { fired "once", fired "all", fired "skip" })
    after "210s"
    assert.equal("00:05 00:25", fired "skip")
    after "10h" -- more than one transaction
    assert.equal(3 + 5 + 2 + 1 + 120 + 1, rig.count "typed_said")
  end)

  it("pauses, resumes, runs and lists a schedule, and emits ordinary events", function()
    start 'moontide.schedule "s" { cron = "0 3 * * *", zone = "Europe/Oslo", emit = "Due", key = "k" }'
    assert.same({ "2026-01-01T02:00:00.000000Z", "2026-01-02T02:00:00.000000Z" },
      rig.host:schedules({ count = 2 })[1].next)
    assert.matches("'s' is paused", rig.app:ok("schedules", "pause", "s"))
    assert.matches("no schedule is called 'x'", rig.app:moontide("schedules", "pause", "x").err)
    after "3d"
    assert.matches("schedule 's' is paused", rig.host:call("status").problems[1])
    assert.matches("s +paused +0 3 %* %* %* Europe/Oslo +Due +%- +2026%-01%-01T02:00:00Z", rig.app:ok "schedules")
    rig.app:ok("schedules", "run", "s")
    assert.equal(1, rig.host:call("schedules.resume", { name = "s" }).changed)
    assert.equal("overdue", rig.host:call("status").schedules[1].state)
    rig:run()
    local events = rig.app:events("--topic", "event-capture")
    assert.same({ 2, true, "k", "2026-01-03T02:00:00.000000Z" },
      { #events, events[1].metadata.manual, events[2].key, events[2].occurred_at })
    assert.matches("is declared", rig.app:moontide("schedules", "delete", "s").err)
    rig.app:ok("schedules", "pause", "s")
    rig.declare 'moontide.event_type "Due" {}'
    assert.equal("undeclared", rig.app:json("schedules").schedules[1].state)
    rig.app:ok("schedules", "delete", "s")
    after "1d"
    assert.equal(2, #rig.host:emitted "Due")
  end)

  it("keeps a due time while its emit fails, without stopping other schedules", function()
    local rest = schedule("bad", 'every = "5m"') .. ", " .. schedule("good", 'every = "5m"')
    start(with('listen("check", { delivery = "sync" }, function(_, _, n) assert(n ~= "bad", "no") end)', rest))
    after "5m"
    assert.same({ "", "00:05" }, { fired "bad", fired "good" })
    assert.matches("schedule 'bad' cannot emit Said: .* no", rig.host:call("status").problems[1])
    assert.error_matches(function() rig.host:run() end, "the schedule bad could not emit Said")
    rig.declare(with(rest))
    rig:run()
    assert.same({ "00:05", "active" }, { fired "bad", rig.host:schedules()[1].state })
  end)

  -- The subcommand deploys while the worker cannot notice it.
  local function deploy_unnoticed(declarations)
    rig:script(jobs.HEAD .. "return {" .. declarations .. "}")
    rig.app:ok "deploy"
  end

  for what, declarations in pairs {
    removed = 'typed "Said", listen("a", {})',
    changed = with(schedule("s", 'every = "5m", key = "k"')),
    renamed = with(schedule("t", 'every = "5m", renamed_from = "s"')),
  } do
    it(("does not fire the former definition of a %s schedule #slow"):format(what), function()
      start(with(schedule("s", 'every = "5m"')))
      deploy_unnoticed(declarations)
      after "5m"
      local events = {}
      for i, event in ipairs(rig.host:call("jobs.events", { type = "Said" }).events) do
        events[i] = ("%s %s"):format(event.metadata.schedule, event.key == "k")
      end
      assert.same(({ removed = {}, changed = { "s true" }, renamed = { "t false" } })[what], events)
    end)
  end

  it("changes schedules and subscriptions only together with the release", function()
    start(with(schedule("s", 'every = "5m"')))
    rig.host:close()
    rig:script(jobs.HEAD .. 'return { typed "Said", listen("b", {}), ' .. schedule("t", 'every = "1h"') .. " }")
    rig.app.db:execute "CREATE UNIQUE INDEX one_state ON MOONTIDE_RELEASES (state)"
    assert.not_equal(0, rig.app:moontide("deploy").code)
    assert.same({ "s", 0 }, { rig.app.db:value "SELECT schedule_name FROM MOONTIDE_SCHEDULES",
      rig.app:count "MOONTIDE_STATE WHERE kind = 'job-subscription' AND state_key = 'b'" })
  end)

  it("fires a renamed schedule once per due time in a deployment and its rollback", function()
    local keys = 'every = "5m", missed = "all"'
    start(with(schedule("s", keys)))
    after "5m"
    rig.declare(with(schedule("t", keys .. ', renamed_from = "s"')))
    after "5m"
    rig.declare(with(schedule("s", keys)))
    after "5m"
    assert.same({ "00:05 00:15", "00:10", 1 }, { fired "s", fired "t", #rig.host:schedules() })
  end)

  it("keeps the pause of a schedule that is removed and returns", function()
    start(with(schedule("s", 'every = "5m"')))
    rig.host:call("schedules.pause", { name = "s" })
    rig.declare 'typed "Said", listen("a", {})'
    rig.declare(with(schedule("s", 'every = "5m"')))
    after "5m"
    assert.same({ "", "paused" }, { fired "s", rig.host:schedules()[1].state })
  end)

  it("keeps the pause and the missed times of a renamed schedule, and frees its name #slow", function()
    local keys = 'every = "5m", missed = "all"'
    start(with(schedule("s", keys)))
    rig.host:call("schedules.pause", { name = "s" })
    after "10m"
    rig.declare(with(schedule("t", keys .. ', renamed_from = "s"')))
    rig:run()
    assert.equal("", fired "t")
    rig.host:call("schedules.resume", { name = "t" })
    rig.declare(with(schedule("s", keys), schedule("t", keys)))
    after "5m"
    assert.same({ "00:15", "00:05 00:10 00:15" }, { fired "s", fired "t" })
  end)

  it("uses no attempts for a synchronous listener that only fails #slow", function()
    start(with('listen("check", { delivery = "sync" }, function() error "no" end)', schedule("s", 'every = "5m"')))
    for _ = 1, 7 do after "5m" end
    assert.equal("failing", rig.host:schedules()[1].state)
  end)

  it("gives a former release's events to a new listener, and to a renamed one once #slow", function()
    start 'typed "Said", listen("a", {})'
    deploy_unnoticed 'typed "Said", listen("b", { renamed_from = "a" }), listen("c", {})'
    rig.host:emit("Said", { n = "x" })
    rig.host:emit("Said", { n = "y" }, { unique = "u" })
    rig.host:emit("Said", { n = "z" }, { unique = "u" })
    assert.equal(0, rig.count "MOONTIDE_JOBS WHERE listener = 'a'")
    rig:run()
    assert.same({ "x y", "x y" }, { rig.noted "b", rig.noted "c" })
  end)

  it("fires once, at the new time, after the rules of its zone have changed", function()
    start(with(schedule("s", 'cron = "0 9 * * *", zone = "Europe/Oslo"')))
    for day, stored in ipairs { "2026-01-01T07:00:00.000000Z", "2026-01-02T09:00:00.000000Z" } do
      rig:query(("UPDATE MOONTIDE_SCHEDULES SET next_at = '%s'"):format(database:moment(stored)))
      after "7h"
      rig:restart()
      after "1h"
      assert.equal(("08:00 "):rep(day):sub(1, -2), fired "s")
      after "16h"
    end
    assert.equal("08:00 08:00", fired "s")
  end)

  it("applies a reload at once, also back to an earlier version", function()
    start(with(schedule("s", 'every = "5m"')))
    rig.declare(with(schedule("s", 'every = "1h"')))
    rig.declare(with(schedule("s", 'every = "5m"')))
    after "5m"
    assert.equal("00:05", fired "s")
    rig.declare 'typed "Said", listen("a", {})'
    assert.same({}, rig.host:schedules())
  end)

  if not database.one_writer then
    it("runs other schedules and jobs while an emit waits for a lock #slow", function()
      rig = jobs.rig(database, with(schedule("locked", 'every = "1s"'), schedule("free", 'every = "1s"'),
        [[listen("now", { delivery = "sync" }, function(_, ctx, n)
          if n == "locked" then ctx:execute "UPDATE ledger SET attempt = 2 WHERE n = 1" end
        end)]]))
      rig.say "first"
      rig.app.db:hold "BEGIN; UPDATE ledger SET attempt = 3 WHERE n = 1;"
      local host = rig.app:start "run"
      finally(function() host:stop() end)
      process.wait_until(function() return rig.noted("a"):find "free free" end, 60, "two jobs of the free schedule")
      assert.not_matches("locked", rig.noted "a")
    end)
  end

  it("starts due work within a second on an idle host #slow", function()
    rig = jobs.rig(database, with(schedule("s", 'every = "2s"')))
    local host = rig.app:start "run"
    finally(function() host:stop() end)
    process.wait_until(function() return #rig.host:jobs { status = "done" } >= 4 end, 60, "four jobs")
    local due, least = {}, math.huge
    for _, event in ipairs(rig.host:call("jobs.events", { type = "Said" }).events) do
      due[event.id] = event.occurred_at
    end
    for _, job in ipairs(rig.host:jobs { status = "done" }) do
      local late = require("moontide").date.seconds(due[job.event_id], job.last_attempt_at)
      assert.is_true(late > -0.05)
      least = math.min(least, late)
    end
    assert.is_true(least < 1)
  end)
end)

dialect.only("sqlite", function(database)
  it("refuses an invalid schedule with its place and a remedy", function()
    local rig = jobs.rig(database, 'typed "Said"')
    finally(function() rig:close() end)
    for keys, message in pairs {
      [""] = "set either cron",
      ['every = "5m", cron = "* * * * *"'] = "set either cron",
      ['every = "1.5s"'] = "whole number of seconds",
      ['every = "1d", zone = "Europe/Oslo"'] = "zone does not apply",
      ['cron = "0 24 * * *"'] = 'the hour "24" is invalid',
      ['cron = "@daily", zone = "Mars/Base"'] = "unknown time zone",
      ['cron = "@daily", missed = "al"'] = 'did you mean "all"',
      ['cron = "@daily", renamed_from = "s"'] = "is still declared",
      ['cron = "@daily", renamed_from = 1'] = "must be the schedule's previous name",
      ['cron = "@daily", payload = { m = 1 }'] = "payload has no field m",
    } do
      rig:script(jobs.HEAD .. 'return { typed "Said", ' .. schedule("s", keys) .. " }")
      assert.matches('spec.lua:%d+: schedule "s": .*' .. message, rig.app:moontide("check").err)
    end
  end)
end)
