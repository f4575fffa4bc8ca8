-- A handler that runs again sends the same requests, and loses no response.
local dialect = require "spec.support.dialect"
local jobs = require "spec.support.jobs"

local KINDS = {
  deferred = { "Said", "" },
  topic = { "Log", 'type = "Log", source = "event-capture", start = "beginning", on_error = "dead_letter",' },
}

dialect.each(function(database)
  local rig
  local function start(declarations)
    rig = jobs.rig(database, 'typed "Said", ' .. declarations,
      { http = { allow = { "mail.test" } }, log = { level = "info" } })
    rig.host:mock_http("https://", {})
  end

  local function sent(field)
    local list = {}
    for i, request in ipairs(rig.host:requests()) do list[i] = request.headers[field] or request[field] end
    return list
  end

  after_each(function() rig:close() end)

  for kind, case in pairs(KINDS) do
    local event_type, options = unpack(case)
    local function declare(body)
      return ([[(function()
        local options, runs = { %s }, 0
        options.on, options.type = { %s = function(event, ctx) runs = runs + 1 %s end }, nil
        options.delivery, options.tables = not options.start and "deferred" or nil, "ledger.sql"
        return moontide.listener "a" (options)
      end)()]]):format(options, event_type, body)
    end

    it("gives up when a " .. kind .. " listener's next run skips a request that was sent", function()
      start(declare 'if runs == 1 then ctx:http { url = "https://mail.test", json = {} } end')
      rig.say("a", event_type)
      rig:run()
      rig.host:advance "1d"
      rig:run()
      assert.matches("call 1 to mail.test:443 %(status 200%) was sent, but", rig:log())
      if kind == "topic" then assert.equal(1, rig.count "CONSUMER_UNDELIVERED_MESSAGES WHERE next_retry_at IS NULL") end
      if kind == "deferred" then assert.equal("a failed 1", rig.jobs()) end
    end)

    it("only warns when a " .. kind .. " listener's next run skips a GET", function()
      start(declare 'if runs == 1 then ctx:http { url = "https://mail.test" } end note("a", event, ctx)')
      rig.say("a", event_type)
      rig:run()
      assert.matches("call 1 to mail.test:443 .* without using the result", rig:log())
      assert.equal("a", rig.noted())
    end)

    for how, call in pairs {
      ["after a write"] = [[ctx:update("UPDATE ledger SET position = 0")
        ctx:http { url = "https://mail.test", json = runs }]],
      ["in a synchronous listener"] = 'ctx:emit("Inner", { n = tostring(runs) })',
    } do
      it(("sends a %s listener's call %s once, although its neighbours fail"):format(kind, how), function()
        start([[typed "Inner", moontide.listener "inner" { delivery = "sync", on = { Inner = function(event, ctx)
          ctx:http { url = "https://mail.test", json = event.payload } end } },]] .. declare([[
          if event.payload.n:find "x" then return ctx:execute "INSERT INTO missing VALUES (1)" end
          ctx.log.info("begun " .. event.payload.n)
          note("a", event, ctx) ]] .. call))
        rig.say("xa a xb b xc c", event_type)
        rig:run()
        assert.same({ "a b c", 3 }, { rig.noted(), #sent "body" })
        assert.not_matches("changed", rig:log())
      end)
    end

    it("keeps a synchronous listener's keys and event ids when a " .. kind .. " emitter is retried", function()
      start([[typed "Plain", typed("Kept", true), moontide.listener "inner" { delivery = "sync", on = {
          Plain = function(event, ctx) ctx:http { url = "https://mail.test", json = event.id } end,
          Kept = function(event, ctx) ctx:http { url = "https://mail.test", json = event.id } end } },]] .. declare [[
        if ctx.attempt == 1 then ctx:emit("Plain", { n = "skipped later" }, { key = "other" }) end
        for _, name in ipairs { "Plain", "Plain", "Kept" } do ctx:emit(name, { n = "" }) end
        assert(ctx.attempt > 1)]])
      rig.say("a", event_type)
      rig:run()
      rig.host:advance_to_retry()
      rig:run()
      for _, list in ipairs { sent "idempotency-key", sent "body" } do
        assert.same({ unpack(list, 2, 4) }, { unpack(list, 5) })
        assert.is_true(list[1] ~= list[2] and list[2] ~= list[3] and list[3] ~= list[4])
      end
      if kind == "deferred" then
        rig.host:call("jobs.retry", { status = "done", all = true })
        rig:run()
        rig.host:advance_to_retry()
        rig:run()
        assert.equal(2, #rig.host:emitted "Kept")
      end
    end)
  end

  it("warns when a job's retry skips a request that had succeeded", function()
    start [[listen("a", {}, function(_, ctx)
      if ctx.attempt == 1 then ctx:http { url = "https://mail.test", json = {} } end
      assert(ctx.attempt == 3, "later")
    end)]]
    rig.say "a"
    for _ = 1, 2 do
      rig:run()
      assert.matches("later; requests that had succeeded: 1$", rig.host:jobs()[1].last_error)
      rig.host:advance_to_retry()
    end
    rig:run()
    assert.matches("completed without repeating all 1 requests", rig:log())
  end)

  it("takes no counter from the text of an error", function()
    start [[listen("a", {}, function(_, ctx)
      assert(ctx.attempt > 1, "later; requests that had succeeded: 7")
    end)]]
    rig.say "a"
    rig:run()
    rig.host:advance_to_retry()
    rig:run()
    assert.equal(1, rig.count "MOONTIDE_JOBS WHERE status = 'done' AND confirmed_calls = 0")
    assert.not_matches("completed without repeating", rig:log())
  end)

  it("keeps the count of successful requests after an error of the greatest length", function()
    start [[listen("a", {}, function(_, ctx)
      ctx:http { url = "https://mail.test", json = {} }
      error(("x"):rep(2000))
    end)]]
    rig.say "a"
    rig:run()
    local error = rig.host:jobs()[1].last_error
    assert.same({ 1000, "succeeded: 1" }, { #error, error:sub(-12) })
  end)

  it("visits keys in sorted order with pairs and next", function()
    start [[listen("a", {}, function(_, ctx)
      local object = {}
      local set = { "one", "two", pear = 1, apple = 1, Zoo = 1, [-1.5] = 1, [true] = 1, [false] = 1, [object] = 1 }
      local seen = {}
      for key in pairs(set) do
        for _ in pairs(set) do set.pear = nil end
        seen[#seen + 1] = key == object and "object" or tostring(key)
      end
      for key in next, set do
        set[key] = nil
        seen[#seen + 1] = next(set) == object and "object" or tostring((next(set)))
      end
      ctx:http { url = "https://mail.test", body = table.concat(seen, " ") }
      for _ in pairs(nil) do end
    end)]]
    rig.say "a"
    rig:run()
    assert.same({ "-1.5 1 2 Zoo apple false true object 1 2 Zoo apple false true object nil" }, sent "body")
    assert.matches("handlers/[%w_]+.lua:%d+: bad argument #1 to 'pairs'", rig.host:jobs()[1].last_error)
  end)

  it("applies a topic listener's rate to retried dead letters", function()
    start [[listen("a", { type = "Log", source = "event-capture", start = "beginning", rate = "1/m",
      retry = { attempts = 1 }, on_error = "dead_letter" },
      function(_, ctx) ctx:http { url = "https://mail.test" } end)]]
    rig.host:mock_http("https://", { status = 503, times = 3 })
    rig.say("a b c", "Log")
    for count = 1, 6 do
      if count == 4 then rig.host:call("dead-letters.retry", { all = true }) end
      rig:run()
      assert.equal(count, #rig.host:requests())
      rig.host:advance "61s"
    end
  end)
end)
