-- The typed events that commands and decisions return. spec/proof/model/features/command_emits.lua has their
-- random combinations.
-- Tags: #asan
local dialect = require "spec.support.dialect"
local erasure = require "spec.support.erasure"
local folder = require "spec.support.folder"
local http = require "spec.support.http"
local jobs = require "spec.support.jobs"
local process = require "spec.support.process"

local ID = "0190c9d2-7b7e-7cc3-98c4-dc0c0c07398f"

-- The command `say` returns an event for each word of `types`, and appends the number of earlier events to `n`.
local BOX = [[
typed "Said", typed "Checked",
moontide.event_type "Added" { tags = { "n" } },
(function()
  local function say(state, args)
    local events = {}
    if args.before then os.execute(args.before) end
    for name in args.types:gmatch "%S+" do
      events[#events + 1] = moontide.event(name, args.payload or { n = args.n .. (state.count or 0) },
        name ~= "Added" and args.options or args.own)
    end
    return args.most and (state.count or 0) > args.most and moontide.reject "full" or events
  end
  local apply = { Added = function(state) state.count = (state.count or 0) + 1 end }
  return moontide.aggregate "box" { apply = apply, commands = { say = say } },
    moontide.decision "choice" { query = function() return { tags = { n = "x0" } } end, apply = apply, run = say }
end)()]]

local LISTENERS = [[listen("job", {}), listen("check", { delivery = "sync", type = "Checked" }, function(_, _, n)
  assert(not n:find "bad", "the listener objects")
end)]]

-- Each message dispatches the arguments in its payload.
local ASK = [[moontide.listener "ask" { start = "beginning", on_error = "dead_letter", retry = { attempts = 1 },
  on = { Asked = function(event, ctx) %s end } }]]

dialect.each(function(database)
  local rig
  after_each(function() rig:close() end)

  local function start(more, settings)
    rig = jobs.rig(database, ("%s, %s"):format(more or LISTENERS, BOX), settings)
    rig:run()
  end

  local function say(types, n, more, options)
    local args = { types = types, n = n }
    for key, value in pairs(more or {}) do args[key] = value end
    return rig.host:command("box", "B", "say", args, options)
  end

  describe("a command's typed event", function()
    it("becomes a job with the command's key, time and metadata, and no part of the stream", function()
      start(nil, { now = "2030-01-01T00:00:00Z" })
      local outcome = say("Said Added", "a", { options = { after = "1h", unique = "u", priority = -3 } },
        { id = ID, metadata = { user = "ada" } })
      assert.same({ 1, "Added", 0, 1 }, { #outcome.events, outcome.events[1].type, outcome.version,
        rig.count "EVENT_STORE" })
      local job = rig.host:jobs()[1]
      assert.same({ "B", "scheduled", "2030-01-01T01:00:00.000000Z", "u", -3 },
        { job.key, job.status, job.created_at, job.unique, job.priority })
      assert.same({ user = "ada", causation_id = ID, correlation_id = ID }, job.metadata)
      rig.host:advance "1h"
      rig:run()
      assert.equal("a0", rig.noted "job")
    end)

    it("has no default key in a decision, which sees no typed event later", function()
      start()
      for _ = 1, 2 do assert.same({}, rig.host:decide("choice", { types = "Said Checked", n = "x" }).events) end
      assert.same({ "x0 x0", "x0 pending 0, x0 pending 0" }, { rig.noted "check", rig.jobs() })
      assert.is_nil(rig.host:jobs()[1].key)
    end)

    for _, types in ipairs { "Said Checked", "Added Said Checked" } do
      it("is not emitted again for a repeated command id: " .. types, function()
        start()
        for _, repeated in ipairs { false, true } do
          assert.equal(repeated, say(types, "a", nil, { id = ID }).repeated)
        end
        assert.same({ "a0", "a0 pending 0" }, { rig.noted "check", rig.jobs() })
      end)
    end

    it("fails the command if a synchronous listener does, so that its id can be sent again", function()
      start()
      assert.error_matches(function() say("Added Said Checked", "bad", nil, { id = ID }) end, "the listener objects")
      assert.same({ 0, 0, "", "" }, { rig.count "EVENT_STORE", rig.count "COMMAND_RESULTS", rig.noted(), rig.jobs() })
      assert.is_false(say("Added Said Checked", "good", nil, { id = ID }).repeated)
      assert.equal("good0", rig.noted "check")
    end)

    it("fails the command if a statement of a synchronous listener is refused", function()
      start [[listen("job", {}), listen("check", { delivery = "sync", type = "Checked" }, function(_, ctx)
        ctx:execute "INSERT INTO ledger (consumer) VALUES (NULL)"
      end)]]
      assert.error_matches(function() say("Added Checked", "a") end, "sql: handlers/spec.lua:%d+")
      assert.equal(0, rig.count "EVENT_STORE")
    end)

    it("is refused with the command's line if it is invalid", function()
      start()
      for pattern, case in pairs {
        ["payload.n"] = { "Added Checked Said", { payload = { n = 1 } } },
        ["after applies to jobs"] = { "Checked", { options = { after = "1h" } } },
        ["the returned Said: priority"] = { "Said", { options = { priority = 101 } } },
        ['typed event with "aggregate_id"'] = { "Said", { options = { aggregate_id = "other" } } },
        ["has no revision"] = { "Said", { options = { revision = 1 } } },
        ['"unique", which applies only to typed events'] = { "Added", { own = { unique = "u" } } },
      } do
        assert.error_matches(function() say(case[1], "a", case[2]) end, "handlers/spec.lua:%d+: .*" .. pattern)
      end
      assert.same({ 0, "", "" }, { rig.count "EVENT_STORE", rig.noted(), rig.jobs() })
    end)

    it("is stored once under its own id, which other data cannot have", function()
      start()
      for _ = 1, 2 do say("Said", "a", { options = { id = ID } }) end
      assert.error_matches(function() say("Added Said", "b", { options = { id = ID } }) end, "already stored")
      assert.same({ 0, "a0 pending 0" }, { rig.count "EVENT_STORE", rig.jobs() })
    end)

    it("gives its synchronous listener the same idempotency key in each attempt", function()
      start([[listen("job", {}), listen("check", { delivery = "sync", type = "Checked" }, function(_, ctx)
        ctx:http { url = "https://service.test/", json = {} }
      end)]], { http = { allow = { "service.test" } } })
      local keys = {}
      rig.host:mock_http("https://service.test", function(request)
        keys[#keys + 1] = request.headers["idempotency-key"]
        return { status = #keys == 1 and 503 or 200 }
      end)
      assert.error_matches(function() say("Added Checked", "a", nil, { id = ID }) end, "status 503")
      say("Added Checked", "a", nil, { id = ID })
      say("Added Checked", "a")
      assert.same({ 3, true, false }, { #keys, keys[1] == keys[2], keys[2] == keys[3] })
    end)

    it("leaves the result of ctx:dispatch intact if its listener dispatches too", function()
      start([[listen("job", {}), listen("check", { delivery = "sync", type = "Checked" }, function(_, ctx, n)
        if #n < 6 then ctx:dispatch("box", "B", "say", { types = "Added Checked", n = n }) end
      end), ]] .. ASK:format [[
        local events = ctx:dispatch("box", "B", "say", { types = "Added Checked Said", n = event.key })
        ctx:emit("Got", { #events, events[1].payload.n, events[1].sequence })]])
      rig:append_all { { "long-", "Asked", {} }, { "abcd", "Asked", {} } }
      rig:run()
      assert.same({ { 1, "long-0", 0 }, { 1, "abcd1", 1 } },
        { rig.host:emitted("Got")[1].payload, rig.host:emitted("Got")[2].payload })
      assert.equal("long-0 abcd1 abcd12", rig.noted "check")
      assert.equal("long-0 abcd1", rig.noted "job")
    end)

    it("ends a cycle of commands and synchronous listeners", function()
      start [[listen("job", {}), listen("check", { delivery = "sync", type = "Checked" }, function(_, ctx)
        ctx:dispatch("box", "B", "say", { types = "Added Checked", n = "a" })
      end)]]
      assert.error_matches(function() say("Checked", "a") end, "nested more than 16 deep")
      assert.equal(0, rig.count "EVENT_STORE")
    end)

    it("is emitted once by commands that keep creating streams, also if one exists", function()
      start(LISTENERS .. ", " .. ASK:format [[
        local id = event.payload.id
        ctx:dispatch("box", id, "say", { types = "Added Checked Said", n = id, most = 0 })]], { batch = 1 })
      for id in ("abcdefaf"):gmatch "." do rig:append("A", "Asked", { id = id }) end
      rig:run()
      assert.same({ "a0 b0 c0 d0 e0 f0", 6 }, { rig.noted "check", #rig:ledger "job" })
    end)

    it("counts toward the memory that a handler may queue", function()
      start(LISTENERS .. ", " .. ASK:format [[
        for _ = 1, 200 do ctx:dispatch("box", "B", "say", { types = "Said", n = ("x"):rep(50000) }) end]],
        { limits = { memory = "4MiB", payload = "64KiB" } })
      rig:append("A", "Asked", {})
      rig:run()
      assert.matches("queued more than", rig.host:dead_letters()[1].reason)
      assert.equal("", rig.jobs())
    end)

    it("makes the program create its tables only for a command that returns one", function()
      start()
      rig.host:close()
      rig.host = nil
      rig:script(jobs.HEAD .. ('return { typed "Fresh", listen("fresh", { type = "Fresh" }), %s, %s }'):format(
        LISTENERS, BOX))
      local function has_table() return table.concat(rig.app.db:tables(), " "):lower():find "typed_fresh" ~= nil end
      rig.app:ok("command", "box", "B", "say", '{"types":"Added","n":"a"}')
      assert.is_false(has_table())
      local event = rig.app:json("command", "box", "B", "say", '{"types":"Added Fresh","n":"a"}').events[1]
      assert.same({ true, 1, 2 }, { has_table(), event.sequence, event.position })
      assert.matches("the listener objects", rig.app:fails(1, "decide", "choice", '{"types":"Checked","n":"bad"}'))
      rig:open()
      assert.equal("a1 pending 0", rig.jobs())
    end)

    -- A database with one writer has no such race.
    for _, types in ipairs(database.one_writer and {} or { "Said Checked", "Added Said Checked" }) do
      it("follows from the current state after a lost race: " .. types, function()
        start(nil, { grants = { "os" }, limits = { time = "1m" } })
        local intrude = ("cd %s && mkdir once 2>/dev/null && %s --database %s command box B say %s >/dev/null"):format(
          process.quote(rig.app.path), folder.program, process.quote(rig.app.db.url), [['{"types":"Added","n":"b"}']])
        say(types, "a", { before = intrude })
        assert.same({ "a1", "a1 pending 0" }, { rig.noted "check", rig.jobs() })
      end)
    end

    it("is emitted once for each accepted request, among requests that fail #wide", function()
      start()
      rig.host:close()
      rig.host = nil
      local api, pending, expected = http.serve(rig.app), {}, { job = {}, check = {} }
      local kinds = { "Added Said", "Added", "Said", "Added Said Checked", "Checked", "Added Said" }
      for i = 1, 60 do
        local types = kinds[i % #kinds + 1]
        local n, most = (i % 4 == 0 and "bad%d-" or "n%d-"):format(i), i % 7 == 0 and -1 or nil
        local path = i % 5 == 0 and "/v1/decisions/choice" or "/v1/commands/box/B" .. i % 4 .. "/say"
        local code = most and 422 or i % 4 == 0 and types:find "Checked" and 500 or 200
        for _ = 1, 2 do
          pending[#pending + 1] = { code,
            api:send("POST", path, { types = types, n = n, most = most }, { ["Idempotency-Key"] = n }) }
        end
        if code == 200 and types:find "Said" then table.insert(expected.job, n) end
        if code == 200 and types:find "Checked" then table.insert(expected.check, n) end
      end
      for _, request in ipairs(pending) do assert.equal(request[1], request[2]:response().code) end
      process.wait_until(function() return rig.app:count "ledger" >= #expected.job + #expected.check end, 60, "jobs")
      api:stop()
      rig:open()
      rig:run()
      for listener, names in pairs(expected) do
        local noted = {}
        for n in rig.noted(listener):gmatch "%w+%-" do noted[#noted + 1] = n end
        table.sort(noted)
        table.sort(names)
        assert.same(names, noted)
      end
    end)

    for place, n in pairs { command = "early", ["synchronous listener"] = "late" } do
      it("charges a crash in a local step's " .. place .. " to the saga's event #wide", function()
        start([[listen("job", {}), listen("check", { delivery = "sync", type = "Checked" }, function() os.exit(9) end),
          moontide.aggregate "door" { apply = { Added = function() end }, commands = { open = function(_, args)
            if args.n == "early" then os.exit(9) end
            return moontide.event("Checked", args)
          end } },
          moontide.saga "trip" { starts = { "Asked" }, id = moontide.by "n", on_error = "dead_letter",
            retry = { attempts = 1 }, steps = { { name = "open", aggregate = "door", command = "open",
              compensate = false, message = function(saga) return { n = saga.id } end } } }]], { grants = { "os" } })
        rig:append("A", "Asked", { n = n })
        rig.host:close()
        rig.host = nil
        rig.app:configure 'partitions = 12, workers = 1, grants = { "os" }'
        local host = rig.app:start "run"
        local reason = process.wait_until(function()
          return (rig.app.db:value "SELECT failure_reason FROM CONSUMER_UNDELIVERED_MESSAGES" or ""):match "crash.*"
        end, 30, function() return host:err() end)
        assert.matches("the worker died in its handler", reason)
        host:signal "TERM"
        host:wait(60)
      end)
    end
  end)

  it("fails a listener that returns an event with options of jobs, but not one with a similar table", function()
    start(LISTENERS .. ", " .. ASK:format [[
      if event.key == "plain" then return { type = "Said", payload = {}, priority = 1 } end
      return moontide.event("Said", { n = "a" }, { priority = 1 })]])
    rig:append_all { { "plain", "Asked", {} }, { "made", "Asked", {} } }
    rig:run()
    local letters = rig.host:dead_letters()
    assert.same({ 1, "made" }, { #letters, letters[1].key })
    assert.error_matches(function() rig:append("A", "Asked", {}, { after = "1h" }) end, "options of jobs")
  end)

  for _, order in ipairs { "O-7", "7" } do
    it("erases a person from the finished job of a command on the stream " .. order, function()
      rig = erasure.start(database, [[
        add(moontide.event_type "Greet" { store = "typed", fields = { text = t.text() } })
        add(moontide.listener "greet" { delivery = "deferred", on = { Greet = function() end } })
        local function name(_, args)
          return { moontide.event("Named", args), moontide.event("Greet", { text = "Dear " .. args.name }) }
        end
        for _, kind in ipairs { "order", "ticket" } do
          add(moontide.aggregate(kind) { apply = { Named = function() end }, commands = { name = name,
            greet = function() return moontide.event("Greet", { text = "Lovelace Road" }) end } })
        end]])
      rig.host:command("order", order, "name", { customer = "C-1", name = "Ada Lovelace" })
      rig.host:command("order", "8", "name", { customer = "C-2", name = "Bob Lovelace" })
      rig.host:command("ticket", "7", "greet")
      rig:run()
      assert.is_true(rig.host:forget("customer=C-1").complete)
      assert.same({ { text = "***" }, { text = "Dear Bob Lovelace" }, { text = "Lovelace Road" } },
        rig:query "SELECT text FROM typed_greet ORDER BY event_stored")
    end)
  end
end)
