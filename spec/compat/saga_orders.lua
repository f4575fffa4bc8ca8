-- A host of an earlier release meets calls, cancellations and repairs. scripts/rolling-upgrade runs this file.
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"

local OLD = assert(os.getenv "MOONTIDE_FORMER", "run scripts/rolling-upgrade")

-- Version 0.5.0 and earlier ones cannot execute these requests.
local EXECUTES = (function()
  local place = folder.new()
  local printed = place:exec(OLD, "--version").out
  place:close()
  return not printed:find " 0%.[0-5]%."
end)()

local HANDLERS = [[
local m = require "moontide"
return { m.publisher "out" { to = "stdout:" },
  m.saga "order" { id = m.by "order", starts = { "Placed" }, retry = { attempts = 1 }, steps = {
    { name = "pay", to = "out", command = "Pay", succeeds = "Paid", timeout = "1h",
      message = function(_, event) return event.payload end, compensate = { command = "Void", succeeds = "Voided" } },
    { name = "ship", to = "out", command = "Ship", succeeds = "Shipped", timeout = "1h", pivot = true } } } }]]

local BILL = [[
return require("moontide").listener "bill" { start = "beginning", source = { "event-store", "event-capture" },
  retry = { attempts = 1 }, on_error = "dead_letter", on = {
    Due = function(_, ctx) ctx:emit("Billed", {}, { key = "B" }) end,
    Billed = function(_, ctx) error(("key<%s>"):format(ctx.delivery_id)) end } }]]

local CALLS = [[
local m = require "moontide"
local ship = { name = "ship", timeout = "1h", pivot = true, %s }
return { m.publisher "out" { to = "stdout:" },
  m.event_type "Due" { store = "typed", fields = {} },
  m.listener "other" { delivery = "deferred", on = { Due = function() end } },
  m.saga "order" { id = m.by "order", starts = { "Placed" }, steps = { ship }, retry = { attempts = 1 },
    on_end = function(saga, outcome, ctx) if ship.call then ctx:emit(outcome, { n = saga.results.ship }) end end } }]]

dialect.each(function(database)
  it("leaves the job, the outcome and the deadline of a call to the next release", function()
    local app = application.new { database = database }
    finally(function() app:close() end)
    local function deploy(step) app:write("handlers/all.lua", CALLS:format(step)) end
    local function stored()
      return { app.db:query "SELECT state, unanswered, outcome FROM MOONTIDE_SAGA_ROUNDS ORDER BY state",
        app.db:query "SELECT status, attempts FROM MOONTIDE_JOBS ORDER BY status", app:count "OUTBOX" }
    end
    local call = 'call = function(_, ctx) ctx:emit("Shipped", {}) return 7 end'
    deploy(call)
    app:ok("run", "--until-idle")
    -- The outcome of A is stored, and the job of B has not started.
    app:ok("jobs", "pause", "order:ship")
    for _, id in ipairs { "A", "B" } do app:append { { type = "Placed", payload = ('{"order":"%s"}'):format(id) } } end
    app:ok("run", "--until-idle")
    app:ok("pause", "order")
    app.db:execute "UPDATE MOONTIDE_JOBS SET listener = 'hidden' WHERE ordering_key = 'B'"
    app:ok("jobs", "resume", "order:ship")
    app:moontide("run", "--until-idle")
    app.db:execute "UPDATE MOONTIDE_JOBS SET listener = 'order:ship' WHERE ordering_key = 'B'"
    app:ok("resume", "order")
    local before = stored()
    assert.equal(1, app:count "MOONTIDE_SAGA_ROUNDS WHERE state = 'answered'")

    assert.equal(78, app:exec(OLD, "run", "--until-idle").code)
    deploy 'to = "out", command = "Ship", succeeds = "Done"'
    app:exec(OLD, "run", "--until-idle")
    assert.same({ before, 1 }, { stored(), app:count "SAGA_DEADLINES WHERE name = 'moontide:call'" })

    deploy(call)
    app:moontide("run", "--until-idle")
    local ended = {}
    for i, event in ipairs(app:events("--topic", "event-capture")) do
      ended[i] = event.type .. (event.payload.n or "")
    end
    table.sort(ended)
    assert.same({ "Completed7", "Completed7", "Shipped", "Shipped" }, ended)
  end)

  it("takes no order for a timeout, and continues cancelled and repaired sagas", function()
    local app = application.new { database = database, handlers = { ["all.lua"] = HANDLERS } }
    finally(function() app:close() end)
    local ids = { "cancelled", "former", "fresh", "confirmed" }
    local function steps(id) return app:json("sagas", "show", "order", id).steps end
    local function give(id, event_type, command_id)
      app:append { { aggregate_id = id, type = event_type, payload = ('{"order":"%s"}'):format(id),
        metadata = command_id and ('{"command_id":"%s"}'):format(command_id) } }
    end
    local function after_old_host(expected)
      local result, seen = app:exec(OLD, "run", "--until-idle"), {}
      for i, id in ipairs(ids) do
        local states = {}
        for k, row in ipairs(steps(id)) do states[k] = row.state end
        seen[i] = table.concat(states, " ")
      end
      assert.same(expected, seen, result.err)
    end

    for _, id in ipairs(ids) do give(id, "Placed") end
    after_old_host { "SENT", "SENT", "SENT", "SENT" }
    app:ok("sagas", "cancel", "order", "cancelled")
    app:ok("sagas", "retry", "order", "former", "--fresh", "--force")
    app:ok("sagas", "retry", "order", "fresh", "--fresh", "--force")
    app:ok("sagas", "confirm", "order", "confirmed", "pay", "--payload", "{}")
    if EXECUTES then
      after_old_host { "COMPENSATING", "REPLACED SENT", "REPLACED SENT", "SUCCEEDED SENT" }
    else
      after_old_host { "SENT", "SENT", "SENT", "SENT" }
      assert.matches("requested a cancellation, which failed", (app:ok("sagas", "show", "order", "cancelled")))
    end

    app:ok("run", "--until-idle")
    give("cancelled", "Paid")
    give("cancelled", "Voided")
    give("former", "Paid", steps("former")[1].command_id)
    give("fresh", "Paid", steps("fresh")[2].command_id)
    -- A success of the former message replaces the new one. Version 0.5.0 applies it to the newest round instead.
    after_old_host { "COMPENSATED COMPENSATING", (EXECUTES and "REPLACED " or "") .. "REPLACED SUCCEEDED SENT",
      "REPLACED SUCCEEDED SENT", "SUCCEEDED SENT" }
  end)

  it("gets only orders that it can execute, and derives the same delivery ids in a new database", function()
    local app = application.new { database = database, handlers = { ["all.lua"] = HANDLERS, ["bill.lua"] = BILL } }
    finally(function() app:close() end)
    app:append { { type = "Placed", payload = '{"order":"A"}' } }
    app:ok("run", "--until-idle")
    local old = await.ready(await.launch(app, OLD, "run", "--workers", "1"))
    await.value(old, app.db, "SELECT count(*) FROM MOONTIDE_STATE WHERE kind = 'host-release'", "1")
    if EXECUTES then
      app:ok("sagas", "retry", "order", "A", "--fresh")
      await.value(old, app.db, "SELECT max(round) FROM SAGA_STEPS", "2")
    else
      assert.matches("older than 0.6.0", app:expect(1, "sagas", "cancel", "order", "A").err)
    end
    for _, host in ipairs { await.ready(await.launch(app, folder.program, "run", "--workers", "1")), old } do
      host:signal "TERM"
      assert.equal(0, host:wait(60).code, host:err())
    end
    app:ok("sagas", "cancel", "order", "A")

    local function key(program) return assert(app:exec(program, "run", "--until-idle").err:match "key<(.-)>") end
    app:append { { type = "Due" } }
    local first = key(folder.program)
    app.db:execute "UPDATE CONSUMER_UNDELIVERED_MESSAGES SET status = 'FAILED', failure_count = 0"
    assert.equal(first, key(OLD))
  end)
end)
