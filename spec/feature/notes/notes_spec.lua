-- Incidents that stop nothing are logged, and counted for all hosts.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local http = require "spec.support.http"
local metrics = require "spec.support.metrics"

local WALLET = [[m.aggregate "wallet" { initial = function() return {} end, apply = { Credited = function() end },
  commands = { credit = function(_, args) return args.n and m.event("Credited", args) or m.reject "closed" end } },]]
local REFUNDS = WALLET .. [[m.listener "refunds" { start = "beginning", on_error = "dead_letter",
  retry = { attempts = 1 }, on = { Returned = function(event, ctx)
    local function credit() ctx:dispatch("wallet", event.key, "credit", { n = event.key == "open" or nil }) end
    if event.key == "tries" then ctx:try(function() credit(); error "undone" end); return end
    credit()
    if event.key == "raises" then error "broken" end
    if event.key == "sql" then ctx:execute "INSERT INTO paid (n) VALUES (NULL)" end
  end } },]]
local ORDER = [[m.publisher "out" { to = "stdout:" }, m.publisher "mail" { to = "stdout:" },
  m.saga "order" { id = function(event) return event.key end, starts = { "Placed" }, steps = {
    { name = "pay", to = "out", command = "Pay", timeout = "10m", succeeds = "Paid", fails = "Declined",
      compensate = false },
    { name = "ship", to = "out", command = "Ship", timeout = "10m", succeeds = "Shipped", pivot = true } } },]]
local TYPED = 'm.event_type "Due" { store = "typed", fields = { n = m.types.integer() } },'

dialect.each(function(database)
  local app

  local function declare(declarations)
    app:write("handlers/a.lua", 'local m = require "moontide"\nreturn { ' .. declarations .. " }")
  end

  local function append(event_type, keys, metadata)
    local events = {}
    for key in keys:gmatch "%S+" do
      events[#events + 1] = { aggregate_id = key, type = event_type, metadata = metadata }
    end
    app:append(events)
  end

  local function emit(event_type, n)
    app:ok("emit", { stdin = ('{"type":"%s","key":"k","payload":{"n":%d}}\n'):format(event_type, n) })
  end

  local function at(offset) app:configure(("clock_offset = %q,"):format(offset)) end
  local function run() return app:moontide("run", "--until-idle", { env = { MOONTIDE_LOG_LEVEL = "info" } }).err end

  local function counts(...)
    local list = {}
    for i, note in ipairs(app:json("status", ...).note_counts) do
      list[i] = ("%s %s %d"):format(note.kind, note.subject, note.count)
    end
    return table.concat(list, ", ")
  end

  before_each(function() app = application.new { database = database } end)
  after_each(function() app:close() end)

  it("counts a rejection once, although its batch is repeated, and never an undone one", function()
    declare(REFUNDS)
    app.db:command "CREATE TABLE paid (n INT NOT NULL)"
    append("Returned", "a raises open tries")
    assert.matches("level=info[^\n]*the command 'wallet.credit' for a was rejected: closed", run())
    assert.equal("dispatch_rejected wallet.credit 1", counts())
    append("Returned", "b sql c")
    assert.equal(2, select(2, run():gsub("was rejected", "")))
    assert.equal("dispatch_rejected wallet.credit 3", counts())
  end)

  it("limits the log but not the count, stores no key, and forgets after an hour", function()
    declare(REFUNDS .. ORDER)
    append("Returned", ("secret "):rep(50))
    assert.equal(6, select(2, run():gsub("was rejected", "")))
    assert.equal("0", app.db:value "SELECT count(*) FROM MOONTIDE_STATE WHERE value LIKE '%secret%'")
    at "40m"
    append("Returned", "a")
    run()
    local status = app:json "status"
    assert.same({}, status.problems)
    assert.matches("in 'refunds', the command 'wallet.credit' was rejected %(51 times", status.notes[1])
    assert.same({ "dispatch_rejected wallet.credit 51", "" }, { counts "refunds", counts "order" })
    at "70m"
    assert.equal("dispatch_rejected wallet.credit 1", counts())
  end)

  it("counts the rejections of jobs and synchronous listeners", function()
    local listener = [[m.listener %q { delivery = %q,
      on = { Due = function(_, ctx) ctx:dispatch("wallet", "w", "credit", {}) end } },]]
    declare(WALLET .. TYPED .. listener:format("a", "sync") .. listener:format("b", "deferred"))
    emit("Due", 1)
    assert.equal("dispatch_rejected wallet.credit 1", counts())
    run()
    assert.equal("dispatch_rejected wallet.credit 1, dispatch_rejected wallet.credit 1", counts())
  end)

  it("counts each step's first timeout", function()
    declare(ORDER)
    append("Placed", "a b c d")
    append("Paid", "c d")
    append("Shipped", "d")
    run()
    assert.equal("", counts())
    at "11m"
    assert.matches("level=warn[^\n]*step 'pay' of saga 'a' timed out: the saga is cancelled", run())
    at "30m"
    run()
    assert.equal("step_timed_out pay 2, step_timed_out ship 1", counts())
  end)

  it("explains an ignored reply, unless it is a duplicate", function()
    declare(ORDER)
    append("Placed", "a b c")
    append("Paid", "a a")
    append("Declined", "b b")
    run()
    assert.equal("", counts())
    append("Paid", "c", '{"command_id":"pay_7"}')
    append("Paid", "c", '{"command_id":"0190f6a0-0000-7000-8000-000000000001"}')
    append("Shipped", "c")
    append("Declined", "a")
    local log = run()
    assert.matches("saga 'c' ignored the reply 'Paid': its command_id matches no command[^\n]*pay_7", log)
    assert.matches("'Shipped': its command was not sent", log)
    assert.matches("'Declined': its step has already succeeded", log)
    assert.equal("reply_ignored Declined 1, reply_ignored Paid 2, reply_ignored Shipped 1", counts())
  end)

  it("warns that timeouts keep running while their publisher is paused", function()
    declare(ORDER)
    app:configure "outbox = { relay = true },"
    run()
    local warning = "step 'pay' of saga 'order' cancels its instance after 10 min, step 'ship' [^,]* becomes overdue"
    assert.equal("", app:expect(0, "outbox", "pause", "mail").err)
    assert.matches(warning, app:expect(0, "outbox", "pause", "out").err)
    assert.matches(warning, table.concat(app:json("status").notes))
  end)

  describe("a chain of events", function()
    local function pass(from, to, options, emit_options)
      return ([[m.listener "after-%s" { %s, on = { %s = function(event, ctx)
        if event.payload.n > 0 then ctx:emit(%q, { n = event.payload.n - 1 }, { key = "k", %s }) end end } },]])
        :format(from:lower(), options or 'source = "event-capture", start = "beginning"', from, to, emit_options or "")
    end

    it("is noted at 300 hops, and continues", function()
      declare(pass("Ping", "Ping"))
      emit("Ping", 299)
      run()
      assert.equal("", counts())
      emit("Ping", 450)
      assert.matches("level=warn[^\n]*has reached 300 hops", run())
      assert.equal("long_chain Ping 1", counts())
      assert.equal(751, #app:events("--topic", "event-capture"))
    end)

    it("is noted although its metadata has an escaped name and a 64-bit id", function()
      declare(pass("Ping", "Ping", nil, [[metadata = { ['12"'] = 1234567890123456789LL }]]))
      emit("Ping", 450)
      assert.matches("has reached 300 hops", run())
    end)

    it("is followed through jobs, commands and read models #slow", function()
      declare(WALLET .. TYPED .. [[
        m.listener "credit" { delivery = "deferred",
          on = { Due = function(event, ctx) ctx:dispatch("wallet", event.id, "credit", event.payload) end } },
        m.projection "last" { on = { Credited = function(_, event) return event.payload end } },
        m.listener "again" { source = "read-model:last", start = "beginning", on = {
          ["read-model.Changed"] = function(event, ctx)
            if event.payload.n > 0 then ctx:emit("Due", { n = event.payload.n - 1 }) end
          end } },]])
      emit("Due", 280)
      assert.matches("has reached 300 hops", run())
    end)

    it("is not noted if its jobs are delayed #slow", function()
      declare(TYPED .. pass("Due", "Due", 'delivery = "deferred"', 'after = "1ms"'))
      emit("Due", 450)
      local host = await.running(app, "run")
      await.value(host, app.db, "SELECT count(*) FROM MOONTIDE_JOBS WHERE status = 'done'", "451")
      assert.no.matches("hops", host:err())
    end)

    it("is not noted if its events only share a correlation id #slow", function()
      declare(pass("Ping", "Pong"))
      app:configure "batch = 1,"
      app:ok("emit", { stdin = ('{"type":"Ping","payload":{"n":1},"metadata":{"correlation_id":"x"}}\n'):rep(450) })
      run()
      assert.same({ "", 900 }, { counts(), #app:events("--topic", "event-capture") })
    end)

    it("is noted while it runs for ever on several workers #slow", function()
      declare(pass("Ping", "Pong") .. pass("Pong", "Ping"))
      local api = http.serve(app)
      if database.name ~= "sqlite" then await.running(app, "run") end
      emit("Ping", 1e9)
      -- Each hop waits for a poll, so the whole chain can exceed the limit of one wait on a busy machine.
      for hops = 50, 350, 50 do
        await.state(api.host, hops .. " hops", function() return #app:events("--topic", "event-capture") >= hops end)
      end
      await.state(api.host, "the note", function() return counts():find "long_chain" end)
    end)
  end)

  it("shows the notes of a running host in the metrics and in status #slow", function()
    declare(REFUNDS)
    local api = http.serve(app)
    for n = 1, 2 do
      append("Returned", "a")
      metrics.await(api, { ['notes_total{consumer="refunds",note="dispatch_rejected"}'] = n })
    end
    await.state(api.host, "both notes", function() return counts() == "dispatch_rejected wallet.credit 2" end)
  end)
end)
