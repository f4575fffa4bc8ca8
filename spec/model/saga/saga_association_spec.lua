local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"
local moontide = require "moontide"
local process = require "spec.support.process"

-- Each saga lists the events that it receives. An event's payload says what its handler does.
local SCRIPT = [[
local function handle(saga, event, ctx)
  local p = event.payload
  if p.fatal or p.crash and ctx.attempt == 1 then os.exit(1) end
  if p.broken and BROKEN then error(moontide.permanent "broken") end
  saga.state.seen = (saga.state.seen and saga.state.seen .. " " or "") .. p.n
  if p.query then ctx:try(function() saga:associate("shipment", "undone"); ctx:query "SELECT nonsense" end) end
  if p.take then saga:associate("shipment", p.take) end
  if p.drop then saga:dissociate("shipment", p.drop) end
  if p.again then saga:associate("shipment", p.again) end
  if p.topic then assert(event.topic == p.topic) end
  if p.later then saga:deadline("take", "1h", { take = p.later }) end
  if p.done then saga:complete() end
  if p.refused then ctx:execute "INSERT INTO nowhere VALUES (1)" end
end
return moontide.saga "order" {
  id = moontide.by "order", starts = { "Order" }, on_error = "POLICY", retry = { attempts = 1 },
  source = { "event-store", "event-capture" },
  associations = { shipment = { value = moontide.by "shipment", events = { "Ship" }, unknown = "UNKNOWN" } },
  on = { Order = handle, Ship = handle },
  deadlines = { take = function(saga, deadline) saga:associate("shipment", deadline.payload.take) end },
}]]

local function script(options)
  return (SCRIPT:gsub("BROKEN", tostring(options.broken ~= false)):gsub("POLICY", options.policy or "dead_letter_key")
    :gsub("UNKNOWN", options.unknown or "wait"))
end

dialect.each(function(database)
  describe("a saga with associations", function()
    local rig, sent

    local function start(options)
      options = options or {}
      rig, sent = kit.start(database, script(options), { batch = options.batch }), 0
    end
    local function repair(options)
      options.broken = false
      rig:script(script(options))
      rig:reopen()
    end
    local function give(payloads)
      local list = {}
      for i, payload in ipairs(payloads) do
        sent = sent + 1
        payload.n = sent
        list[i] = { "stream", payload.order and "Order" or "Ship", payload }
      end
      rig:append_all(list)
      rig:run()
    end
    local function seen()
      local states = {}
      for _, row in ipairs(rig:query "SELECT saga_id, state_json FROM SAGA_INSTANCES") do
        states[row.saga_id] = row.state_json:match '"seen":"(.-)"'
      end
      return states
    end
    local function resolve(action, position)
      rig.app:ok("dead-letters", action, tostring(position), "--consumer", "order")
      rig.host:advance "3s"
      rig:run()
    end

    after_each(function()
      if rig then rig:close() end
      rig = nil
    end)

    for _, batch in ipairs { 1, 3, 500 } do
      local tag = batch < 500 and " #slow" or ""
      it(("delivers early, timely and late events in batches of %d%s"):format(batch, tag), function()
        start { batch = batch }
        give {
          { shipment = "early" }, { order = "A", take = 7 }, { shipment = "7" }, { shipment = "early", take = "chain" },
          { order = "B", take = "early" }, { shipment = "chain" }, { order = "B" }, { order = "A", done = true },
          { shipment = 7 }, { order = "C", take = 7 }, { shipment = 7, drop = 7 }, { shipment = 7 },
          { shipment = "nobody" },
        }
        assert.same({ A = "2 3 8", B = "5 1 4 6 7", C = "10 11" }, seen())
        assert.same({ "13 association:shipment=nobody DEAD_LETTER_KEY" }, rig:waiting())
        assert.matches("no saga is associated with shipment=nobody yet", rig:undelivered()[1].reason)
      end)
    end

    it("lets a retried message take a value before a later saga does", function()
      local once = script {}:gsub("attempts = 1", "attempts = 3, jitter = 0")
        :gsub("if p.take then", 'if p.hiccup and ctx.attempt == 1 then error "again" end\n  %0')
      rig, sent = kit.start(database, once), 0
      give { { order = "A" }, { order = "A", take = "S", hiccup = true }, { order = "A", drop = "S" },
        { order = "B", take = "S" } }
      for _ = 1, 2 do
        rig.host:advance "1h"
        rig:run()
      end
      give { { shipment = "S" } }
      assert.same({ { A = "1 2 3", B = "4 5" }, {} }, { seen(), rig:waiting() })
    end)

    it("lets a retried message take a number in another spelling before a later saga does", function()
      local once = script {}:gsub("attempts = 1", "attempts = 3, jitter = 0")
        :gsub("if p.take then", 'if p.hiccup and ctx.attempt == 1 then error "again" end\n  %0')
      rig = kit.start(database, once)
      rig.app:append { { type = "Order", payload = '{"order":"A","n":1,"take":70.0,"hiccup":true}' },
        { type = "Order", payload = '{"order":"A","n":2,"drop":7e1}' },
        { type = "Order", payload = '{"order":"B","n":3,"take":70}' } }
      for _ = 1, 3 do
        rig:run()
        rig.host:advance "1h"
      end
      assert.same({ { A = "1 2", B = "3" }, {} }, { seen(), rig:waiting() })
    end)

    for _, batch in ipairs { 1, 500 } do
      it("gives each user of a value the events of its turn, in batches of " .. batch, function()
        start { batch = batch }
        give { { shipment = "stored" } }
        give {
          { shipment = "early", take = "stored" }, { order = "A", take = "early" }, { order = "A", take = "S" },
          { shipment = "S" }, { order = "A", drop = "S" }, { order = "B", take = "S" }, { shipment = "S" },
        }
        assert.same({ { A = "3 2 1 4 5 6", B = "7 8" }, {} }, { seen(), rig:waiting() })
      end)

      it("keeps the turns of a value whose first acquisition fails, in batches of " .. batch, function()
        start { batch = batch }
        give {
          { order = "A", take = "S", broken = true }, { shipment = "S", done = true }, { shipment = "T" },
          { order = "B", take = "S" }, { shipment = "S" }, { order = "C", take = "T" },
        }
        assert.same({ C = "6 3" }, seen())
        assert.matches("an earlier message of saga 'A' has that value", rig:undelivered()[3].reason)
        repair {}
        resolve("retry", 1)
        resolve("retry", 4)
        assert.same({ { A = "1 2", B = "4 5", C = "6 3" }, {} }, { seen(), rig:waiting() })
      end)

      it("handles a failing early event before the next event, in batches of " .. batch, function()
        start { batch = batch, policy = "dead_letter" }
        give {
          { shipment = "S", broken = true }, { shipment = "S", drop = "S" }, { order = "A", take = "S" },
          { order = "B", take = "S" }, { shipment = "S" },
        }
        assert.same({ { A = "3 2", B = "4 5" }, { "1 A DEAD_LETTER" } }, { seen(), rig:waiting() })
      end)

      it("applies all due retries before a new event, in batches of " .. batch, function()
        start { batch = batch }
        give { { order = "A", take = "S", broken = true }, { order = "A" }, { order = "A", drop = "S" } }
        rig.app:ok("dead-letters", "retry", "1", "--consumer", "order")
        repair {}
        give { { order = "B", take = "S" }, { shipment = "S" } }
        assert.same({ { A = "1 2 3", B = "4 5" }, {} }, { seen(), rig:waiting() })
      end)
    end

    it("delivers early events to a handler that releases its new value and takes it again", function()
      start()
      give { { shipment = "S" }, { order = "A", take = "S", drop = "S", again = "S" } }
      assert.same({ { A = "2 1" }, {} }, { seen(), rig:waiting() })
    end)

    it("keeps the event of a released value until the other sources have caught up", function()
      start { batch = 1 }
      give { { order = "A", take = "S", drop = "S" }, { order = "A", take = "T", drop = "T" } }
      rig.host:emit("Ship", { shipment = "S", n = "reused", topic = "event-capture" }, { key = "x" })
      rig.host:emit("Ship", { shipment = "T", n = "late" }, { key = "x" })
      give { { order = "B" }, { order = "B" }, { order = "B" }, { order = "B", take = "S" }, { order = "B" } }
      assert.same({ { A = "1 2", B = "3 4 5 6 reused 7" }, {} }, { seen(), rig:waiting() })
    end)

    it("fails a duplicate, and undoes the associations of a failed handler or try", function()
      start { policy = "dead_letter" }
      give {
        { order = "A", take = "S" }, { order = "A", take = "S", query = true }, { order = "B", take = "S" },
        { order = "C", take = "T", refused = true }, { order = "D", take = "T", drop = "S" }, { shipment = "S" },
        { shipment = "T" },
      }
      assert.same({ A = "1 2 6", D = "5 7" }, seen())
      assert.same({ "3 B DEAD_LETTER", "4 C DEAD_LETTER" }, rig:waiting())
      assert.matches("^unique: .*saga 'B' cannot be associated with shipment 'S', which belongs to saga 'A'",
        rig:undelivered()[1].reason)
      assert.equal(2, rig:value "SELECT count(*) AS value FROM MOONTIDE_SAGA_ASSOCIATIONS")
    end)

    for _, case in ipairs {
      { "wait", "dead_letter_key" }, { "ignore", "dead_letter_key" }, { "ignore", "dead_letter" },
    } do
      local options = { unknown = case[1], policy = case[2] }
      it(("keeps the events of a blocked saga with unknown = %s and %s%s"):format(case[1], case[2],
        (case[1] == "wait" or case[2] == "dead_letter") and " #slow" or ""), function()
        start(options)
        give { { order = "A", take = "S", broken = true }, { shipment = "S" }, { order = "B", take = "T" } }
        give { { shipment = "T" }, { shipment = "other" }, { shipment = "S" } }
        if case[2] == "dead_letter_key" then give { { order = "A" } } end
        assert.same({ B = "3 4" }, seen())
        repair(options)
        resolve("retry", 1)
        assert.same({ A = case[2] == "dead_letter" and "1 2 6" or "1 2 6 7", B = "3 4" }, seen())
        assert.equal(case[1] == "wait" and 1 or 0, #rig:waiting())
      end)
    end

    it("ignores unknown values once the earlier dead letter is deleted #slow", function()
      start { unknown = "ignore" }
      give { { shipment = "S" }, { order = "A", broken = true }, { shipment = "S" }, { order = "B", take = "S" } }
      assert.same({ "2 A DEAD_LETTER_KEY", "3 association:shipment=S DEAD_LETTER_KEY" }, rig:waiting())
      resolve("delete", 2)
      assert.same({ { B = "4" }, {} }, { seen(), rig:waiting() })
    end)

    it("releases a message in doubt whose reason an erasure has replaced", function()
      start { unknown = "ignore" }
      give { { order = "A", broken = true }, { shipment = "S" } }
      rig:query "UPDATE CONSUMER_UNDELIVERED_MESSAGES SET failure_reason = 'association: (erased)' \z
        WHERE message_position = 2"
      resolve("delete", 1)
      assert.same({}, rig:waiting())
    end)

    it("does not yield a value to a message that has just become a dead letter", function()
      rig, sent = kit.start(database, (script { policy = "dead_letter" }
        :gsub("attempts = 1", "attempts = 2, delay = '10s', jitter = 0"):gsub("moontide.permanent ", ""))), 0
      give { { order = "A", take = "S", broken = true }, { order = "B", take = "S" } }
      assert.same({ "1 A FAILED", "2 B FAILED" }, rig:waiting())
      rig.host:advance "1m"
      rig:run()
      assert.same({ { B = "2" }, { "1 A DEAD_LETTER" } }, { seen(), rig:waiting() })
    end)

    it("gives a waiting event to the next owner if its blocked saga releases the value #slow", function()
      start()
      give {
        { order = "A", take = "S" }, { order = "A", drop = "S", broken = true }, { order = "B", take = "S" },
        { shipment = "S" }, { order = "B" },
      }
      repair {}
      resolve("retry", 2)
      resolve("retry", 3)
      assert.same({ { A = "1 2", B = "3 4 5" }, {} }, { seen(), rig:waiting() })
    end)

    it("delivers an event that waits in another source, also for a deadline's association #slow", function()
      start()
      rig.host:emit("Ship", { shipment = "S", n = "captured" }, { key = "x" })
      give { { order = "A", later = "S" } }
      rig.host:advance "2h"
      rig:run()
      assert.same({ { A = "1 captured" }, {} }, { seen(), rig:waiting() })
    end)

    it("shows associations to operators, and deletes them with their saga #slow", function()
      start()
      give { { order = "A", take = "S" }, { order = "A", take = "T", drop = "T" } }
      give { { order = "B", take = "U", done = true } }
      assert.same({ { name = "shipment", value = "S", released = false },
        { name = "shipment", value = "T", released = true } },
        rig.app:json("sagas", "show", "order", "A").associations)
      assert.matches("association +shipment=T, released", rig.app:moontide("sagas", "show", "order", "A").out)
      local found = rig.app:json("sagas", "--type", "order", "--association", "shipment=U")
      assert.same({ 1, "B" }, { found.total, found.sagas[1].id })
      assert.equal(0, rig.app:json("sagas", "--type", "order", "--association", "shipment=V").total)
      rig.app:ok("sagas", "delete", "order", "A", "--force")
      rig.host:advance "40d"
      rig:run()
      assert.equal(0, rig:value "SELECT count(*) AS value FROM MOONTIDE_SAGA_ASSOCIATIONS")
    end)

    it("refuses a renamed association without stored_as #slow", function()
      start()
      give { { order = "A", take = "S" } }
      local renamed = script {}:gsub("{ shipment = {", "{ parcel = {")
      rig:script(renamed)
      assert.error_matches(function() rig:reload() end, "use the association 'shipment', which is no longer declared")
      rig:script((renamed:gsub("events =", 'stored_as = "shipment", %0')))
      rig:reload()
      give { { shipment = "S" } }
      assert.same({ A = "1 2" }, seen())
    end)

    it("stalls a renamed saga until its associations have the new name #slow", function()
      start { unknown = "ignore" }
      give { { order = "A", take = "S" } }
      rig:query "UPDATE CONSUMERS SET consumer_name = 'sale' WHERE consumer_name = 'order'"
      rig:query "UPDATE SAGA_INSTANCES SET saga_type = 'sale'"
      rig:script((script { unknown = "ignore" }:gsub('saga "order"', 'saga "sale"')))
      rig:reopen()
      assert.error_matches(function() give { { shipment = "S" } } end, "still have the former saga name 'order'")
      rig:query "UPDATE MOONTIDE_SAGA_ASSOCIATIONS SET saga_type = 'sale'"
      rig:reopen()
      rig:run()
      assert.same({ A = "1 2" }, seen())
    end)

    it("takes values for running sagas by SQL #slow", function()
      rig, sent = kit.start(database, (script {}:gsub("  associations = .-\n", ""))), 0
      give { { order = "A" } }
      rig:script(script {})
      rig:reopen()
      give { { shipment = "S" } }
      rig:query [[INSERT INTO MOONTIDE_SAGA_ASSOCIATIONS (saga_type, name, value, saga_id, instance_id)
        SELECT saga_type, 'shipment', 'S', saga_id, id FROM SAGA_INSTANCES]]
      resolve("retry", 2)
      assert.same({ { A = "1 2" }, {} }, { seen(), rig:waiting() })
    end)

    it("takes replies to steps and requests by an association #slow", function()
      rig = kit.start(database, [[
        local function parcel(type) return { parcel = { value = moontide.by "parcel", events = { type } } } end
        return { moontide.publisher "out" { to = "stdout:" },
          moontide.saga "steps" { id = moontide.by "order", starts = { "Order" }, associations = parcel "Shipped",
            on = { Order = function(saga) saga:associate("parcel", "P") end },
            steps = { { name = "ship", to = "out", command = "Ship", succeeds = "Shipped", timeout = "1h",
              compensate = false } } },
          moontide.saga "asks" { id = moontide.by "order", starts = { "Order" }, associations = parcel "Answered",
            deadlines = { Ask = function() end },
            on = { Answered = function(saga) saga.state.replies = (saga.state.replies or 0) + 1 end,
              Order = function(saga)
                saga:associate("parcel", "P")
                saga.state.id = saga:request("out", "Ask", {}, { timeout = "1h" })
              end } } }]])
      rig:append("A", "Order", { order = "A" })
      rig:run()
      local function show(name) return rig.host:call("sagas.show", { type = name, id = "A" }) end
      local metadata = { command_id = show "asks".data.id }
      for _ = 1, 2 do rig:append("P", "Answered", { parcel = "P" }, { metadata = metadata }) end
      rig:append("P", "Shipped", { parcel = "P" })
      rig:run()
      assert.same({ "completed", 1, {} }, { show "steps".outcome, show "asks".data.replies, show "asks".deadlines })
    end)

    if not database.one_writer then
      local function run_workers()
        rig.host:close()
        rig.host = nil
        local host = rig.app:start "run"
        finally(function() host:stop() end)
        process.wait_until(function()
          return (rig.app.db:value "SELECT state_json FROM SAGA_INSTANCES" or ""):find "4"
        end, 60, "the last event")
        host:signal "TERM"
        assert.matches("crash", host:wait(60).err)
        rig:open()
      end

      it("blames a crash on the early event, not on the event that acquires it #slow", function()
        start { policy = "dead_letter" }
        rig.app:configure "partitions = 12, workers = 2, grants = { 'os' }"
        rig:append_all {
          { "s", "Ship", { shipment = "S", fatal = true, n = 1 } }, { "s", "Ship", { shipment = "S", n = 2 } },
          { "s", "Order", { order = "A", take = "S", n = 3 } }, { "s", "Order", { order = "A", n = 4 } },
        }
        run_workers()
        assert.same({ { A = "3 2 4" }, { "1 A DEAD_LETTER" } }, { seen(), rig:waiting() })
      end)

      it("applies an event once after its handler has crashed a worker #slow", function()
        start()
        rig:script((script {}:gsub("attempts = 1", 'attempts = 3, delay = "10ms"')))
        rig.app:configure "partitions = 12, workers = 2, grants = { 'os' }"
        rig:append_all {
          { "s", "Order", { order = "A", take = "S", n = 1 } },
          { "s", "Ship", { shipment = "S", crash = true, n = 2 } },
          { "s", "Ship", { shipment = "S", n = 3 } }, { "s", "Order", { order = "A", n = 4 } },
        }
        run_workers()
        assert.same({ { A = "1 2 3 4" }, {} }, { seen(), rig:waiting() })
      end)
    end

    it("fails an invalid value #slow", function()
      start { policy = "dead_letter" }
      give { { order = "A", take = ("x"):rep(201) }, { shipment = { 1, 2 } }, { order = "association:shipment=S" } }
      local reasons = {}
      for _, row in ipairs(rig:undelivered()) do reasons[row.position] = row.reason end
      assert.matches("saga:associate: the value is invalid %(too long%)", reasons[1])
      assert.matches("^key: .*associations.shipment.value is invalid %(table%)", reasons[2])
      assert.matches("reserved prefix association:", reasons[3])
    end)
  end)
end)

dialect.only("sqlite", function(database)
  describe("the testing kit", function()
    it("drives and proves a saga with associations #slow", function()
      local app = application.new { database = database }
      finally(function() app:close() end)
      app:write("handlers/order.lua", [[
        local moontide = require "moontide"
        return moontide.saga "order" { id = moontide.by "order", starts = { "Placed" },
          associations = { shipment = { value = moontide.by "number", events = { "Delivered" } } },
          on = {
            Placed = function(saga, event, ctx)
              saga:associate("shipment", event.payload.number)
              if event.payload.counts then saga.state.stored = #ctx:query "SELECT id FROM SAGA_INSTANCES" end
            end,
            Delivered = function(saga) saga.state.delivered = true end,
          } }]])
      app:write("spec/order_spec.lua", [[
        local moontide, testing = require "moontide", require "moontide.testing"
        local order, event = require "handlers.order", moontide.event
        it("replies", function()
          local saga = testing.saga(order)
          saga:start(event("Placed", { number = "S-7" }))
          assert.same({ shipment = { "S-7" } }, saga:associations())
          saga:reply "Delivered"
          assert.saga_state(saga, { delivered = true })
          saga:close()
        end)
        it("proves", function()
          local of = { aggregate_type = "thing", aggregate_id = "1" }
          local events = { event("Delivered", { number = 1 }, of), event("Placed", { order = "A", number = 1 }, of) }
          assert.same({ A = { delivered = true } }, testing.prove(order, events, { shuffles = 1 }))
          assert.error_matches(function() testing.prove(order, { events[1] }) end, "no saga is associated")
          for n = 1, 6 do events[n] = event("Placed", { order = n, number = n, counts = true }, of) end
          assert.error_matches(function() testing.prove(order, events) end, "saga 'order': key .*, member 'stored'")
        end)]])
      assert.matches("2 successes / 0 failures", app:ok "test")
    end)
  end)
end)

describe("the associations of a saga", function()
  it("are checked when they are declared", function()
    local value = moontide.by "shipment"
    for message, extra in pairs {
      ["must be a table with a `value` function"] = { associations = { s = value } },
      ["list the event types"] = { associations = { s = { value = value } } },
      ["an event that starts a saga"] = { associations = { s = { value = value, events = { "Order" } } } },
      ["has no handler for"] = { associations = { s = { value = value, events = { "Lost" } } } },
      ['"wait" or "ignore"'] = { associations = { s = { value = value, events = {}, unknown = "error" } } },
      ["already finds its saga by s"] = {
        associations = { s = { value = value, events = { "Ship" } }, t = { value = value, events = { "Ship" } } } },
      ["has a single owner"] = { associations = { s = { value = value, events = {} } }, distribution = "partitions" },
      ["moontide.by_first"] = { associations = { s = { value = value, events = {} } }, id = moontide.by_first "order" },
    } do
      local spec = { id = value, starts = { "Order" }, on = { Order = print, Ship = print } }
      for key, option in pairs(extra) do spec[key] = option end
      assert.error_matches(function() moontide.saga "order"(spec) end, message, nil, true)
    end
  end)
end)
