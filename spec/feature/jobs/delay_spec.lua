-- Delayed jobs and messages, and unique jobs.
local dialect = require "spec.support.dialect"
local jobs = require "spec.support.jobs"

dialect.each(function(database)
  local rig
  local function start(declarations, settings) rig = jobs.rig(database, 'typed "Said", ' .. declarations, settings) end
  local function say(n, options)
    options.key = n:match "%a+"
    return rig.host:emit("Said", { n = n }, options)
  end
  local function after(duration)
    rig.host:advance(duration)
    rig:run()
  end

  after_each(function() rig:close() end)

  describe("a delayed job", function()
    it("holds no key and does not age until it is due, and then takes its place in the key's order", function()
      start('listen("a", { ordered = true, max_age = "1h" })', { jobs = { keep = "1m" } })
      say("a1", { after = "3h" })
      say("a2", { after = 2.5 * 3600 })
      say("a3", { at = "2001-01-01T00:00:00Z" })
      say("b1", { at = "9999-12-31T23:59:59Z" })
      rig.app:ok("run", "--until-idle")
      assert.same({ "a3", "a2 scheduled 0, a1 scheduled 0, b1 scheduled 0" }, { rig.noted(), rig.jobs() })
      local status = rig.host:call "status"
      assert.same({ 3, 0, 0 }, { status.jobs[1].scheduled, status.jobs[1].pending, #status.problems })
      assert.matches("scheduled +0 +due in 2 h", rig.app:ok "jobs")
      after "149m"
      assert.equal("a3", rig.noted())
      after "32m"
      assert.equal("a3 a2 a1", rig.noted())
      assert.equal(1, rig.host:call("jobs.retry", { key = "b", status = "scheduled" }).changed)
      rig:run()
      assert.equal("a3 a2 a1 b1", rig.noted())
    end)

    it("holds its key as soon as it is due, although no worker has queued it yet", function()
      start 'listen("a", { ordered = true })'
      -- A step queues 1,000 due jobs, so these keep k1 scheduled during the first claim.
      rig.app:ok("emit", { stdin = ('{"type":"Said","payload":{"n":""},"after":"1h"}\n'):rep(1000) })
      say("k1", { after = "2h" })
      say("k3", { after = "9h" })
      rig.host:advance "3h"
      say("k2", { priority = -1 })
      rig:run()
      assert.same({ "k1 k2", "k3 scheduled 0" }, { rig.noted():gsub(" +", " "):match "^ ?(.-) ?$", rig.jobs() })
    end)

    it("is emitted by a handler or the command line, where CSV columns stay payload", function()
      start [[listen("a", {}, function(_, ctx, n)
          if n == "x" then ctx:emit("Said", { n = "later" }, { after = "1h", id = "order-1" }) end
        end),
        moontide.event_type "Row" { store = "typed", fields = { n = t.text(), after = t.text(), unique = t.text() } },
        listen("rows", { type = "Row" })]]
      rig.say "x x"
      rig.app:ok("emit", "--after", "5h", { stdin = '{"type":"Said","payload":{"n":"flag"}}\n'
        .. '{"type":"Said","payload":{"n":"own"},"after":"3h","priority":-1,"unique":7,"replace":true}' })
      rig.app:ok("emit", "--format", "csv", { stdin = "type,n,after,unique\nRow,r,1h,u\nRow,s,1h,u\n" })
      rig:run()
      assert.same({ "r s", "later scheduled 0, own scheduled 0, flag scheduled 0" }, { rig.noted "rows", rig.jobs() })
      assert.is_true(rig.host:emit("Said", { n = "later" }, { id = "order-1" }).repeated)
      assert.matches("1 was already stored",
        rig.app:ok("emit", { stdin = '{"type":"Said","id":"order-1","payload":{"n":"later"}}' }))
      local own = rig.host:jobs({ unique = "7" })[1]
      assert.same({ "own", -1, "7", own.created_at }, { own.payload.n, own.priority, own.unique, own.next_attempt_at })
    end)

    it("is refused if an option is invalid or would have no effect", function()
      start 'listen("a", {}), typed("Quiet", true)'
      for options, message in pairs {
        ['"after":"soon"'] = "after must be a duration", ['"after":-1'] = "after must be a duration",
        ['"after":1e300'] = "after must be a duration", ['"at":"2030-01-01"'] = "at: ",
        ['"after":1,"at":"2030-01-01T00:00:00Z"'] = "cannot be combined", ['"replace":true'] = "requires a unique",
        ['"unique":""'] = "1 to 255", ['"priority":1.5'] = "whole number", ['"priority":101'] = "whole number",
      } do
        assert.matches(message, rig.app:moontide("emit", {
          stdin = '{"type":"Said","payload":{"n":"x"},' .. options .. "}" }).err)
      end
      assert.error_matches(function() say("x", { after = true }) end, "after must be")
      assert.error_matches(function() rig.host:emit("Log", {}, { after = 1 }) end, "only to typed events")
      assert.error_matches(function() rig.host:emit("Quiet", { n = "x" }, { after = 1 }) end, "no deferred listener")
      assert.equal(0, rig.count "MOONTIDE_JOBS")
    end)
  end)

  describe("a unique text", function()
    it("keeps or replaces the waiting job of each listener, also within one transaction", function()
      start 'listen("a", {}), listen("b", {})'
      say("kept", { unique = "k", after = "1h" })
      say("dropped", { unique = "k" })
      say("old", { unique = "r", after = "1h" })
      rig.app:ok("emit", { stdin = ("b c"):gsub("(%a) ?",
        '{"type":"Said","payload":{"n":"%1"},"unique":"r","replace":true,"after":"3h"}\n') })
      after "2h"
      assert.equal("kept kept", rig.noted())
      say("again", { unique = "k" })
      after "2h"
      assert.same({ "kept again c", "kept again c" }, { rig.noted "a", rig.noted "b" })
      assert.equal(6, rig.host:call("jobs.delete", { all = true, status = "done" }).changed)
      assert.equal(0, rig.count "MOONTIDE_JOB_UNIQUES")
    end)

    it("is shared by emitters from before and after the rename of its listener #slow", function()
      start 'listen("a", {})'
      say("x1", { after = "1h", unique = "x" })
      rig:script(jobs.HEAD .. 'return { typed "Said", listen("b", { renamed_from = "a" }), listen("added", {}) }')
      rig.app:ok "deploy"
      rig.app:ok("emit", { stdin = [[{"type":"Said","payload":{"n":"y1"},"after":"2h","unique":"y"}
        {"type":"Said","payload":{"n":"z1"},"after":"3h","unique":"z"}]] })
      say("x2", { after = "1h", unique = "x", replace = true })
      say("y2", { after = "2h", unique = "y", replace = true })
      say("z2", { after = "3h", unique = "z" })
      for _ = 1, 3 do after "61m" end
      assert.same({ "x2 y2 z1", "x2 y2 z1" }, { rig.noted "b", rig.noted "added" })
    end)

    it("lets a handler cancel waiting jobs, which releases their keys", function()
      start [[listen("a", { ordered = true }, function(_, ctx, n)
        assert(n ~= "a1")
        if n == "undone" then ctx:cancel_jobs "safe" error(moontide.permanent "no") end
        if n == "self" then ctx:emit("Said", { n = "next" }, { unique = "self", after = "1h" }) end
        if n ~= "cancel" then return end
        ctx:emit("Said", { n = "before" }, { unique = "u" })
        ctx:cancel_jobs "u"
        ctx:cancel_jobs "unknown"
        ctx:emit("Said", { n = "behind" }, { unique = "u" })
      end)]]
      say("a1", { unique = "u" })
      say("a2", {})
      say("safe", { unique = "safe", after = "30m" })
      say("self", { unique = "self" })
      rig:run()
      rig.say "undone cancel"
      rig:run()
      assert.equal("self cancel a2 behind", rig.noted())
      assert.equal("undone failed 1, safe scheduled 0, next scheduled 0", rig.jobs())
    end)

    it("leaves one job when processes emit it at once #slow", function()
      start 'listen("a", {})'
      local line = '{"type":"Said","payload":{"n":"x"},"unique":"%s","replace":%s,"after":"1h"}\n'
      rig.app:write("events.json", (line:format("k", "false") .. line:format("r", "true")):rep(15))
      local emitters = {}
      for i = 1, 3 do emitters[i] = rig.app:start("emit", "--batch", "1", "events.json") end
      for _, emitter in ipairs(emitters) do assert.equal(0, emitter:wait(60).code) end
      assert.same({ 90, 2 }, { rig.count "typed_said", rig.count "MOONTIDE_JOBS" })
    end)
  end)

  it("lets a synchronous listener publish a delayed message in a subcommand", function()
    start [[moontide.publisher "p" { to = "stdout:" }, listen("a", { delivery = "sync" }, function(_, ctx)
      ctx:publish("p", "T", {}, { after = "3d" })
    end)]]
    rig.app:ok("emit", { stdin = '{"type":"Said","payload":{"n":"x"}}' })
    assert.equal(1, rig.count "MOONTIDE_OUTBOX_DELAYS")
  end)

  it("stages a delayed message once, when it is due, and lets its key continue until then", function()
    start([[moontide.publisher "p" { to = "stdout:" }, listen("a", {}, function(event, ctx, n)
      ctx:publish("p", "T", { n = n }, { id = event.key, ordering_key = "k", after = tonumber(n:match "%d+") })
    end)]], { log = { level = "warn" } })
    local function messages()
      local list = {}
      for i, message in ipairs(rig.host:published()) do list[i] = message.payload.n .. " " .. message.status end
      return table.concat(list, ", ")
    end
    rig.say "a7200 a7200 b3600 c d9000 e600"
    rig:run()
    assert.equal("c pending, e600 scheduled, b3600 scheduled, a7200 scheduled, d9000 scheduled", messages())
    assert.same({ 1, 4 }, { rig.count "OUTBOX", rig.host:call("status").outbox[1].scheduled })
    assert.matches("due at", rig.app:ok("outbox", "show", rig.host:published()[5].id))
    assert.equal(1, rig.host:call("outbox.delete", { id = rig.host:published()[5].id, status = "scheduled" }).changed)
    rig.say "e"
    after "0s"
    after "9h"
    assert.equal("c pending, e pending, e600 pending, b3600 pending, a7200 pending", messages())
    assert.matches("a delayed message is sent with a new id", rig:log())
  end)
end)
