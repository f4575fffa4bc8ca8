-- An operator's actions on one saga and on many, from the command line and the testing kit.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"
local moontide = require "moontide"
local testing = require "moontide.testing"

local ORDER = [[
return { moontide.saga "order" { id = function(e) return e.key end, starts = { "Placed" },
    on = { Paid = function(saga, event) saga.state.receipt = (event.payload.receipt or ""):upper() end },
    steps = {
      { name = "pay", to = "out", command = "Pay", timeout = "1h", succeeds = "Paid",
        compensate = { command = "Refund", succeeds = "Refunded" } },
      { name = "ship", to = "out", command = "Ship", timeout = "1h", succeeds = "Shipped", pivot = true } } },
  moontide.publisher "out" { to = "stdout:" } }]]

dialect.each(function(database)
  describe("saga actions", function()
    local rig

    -- A has sent its pivot, B and D await their payment, and C is completed.
    before_each(function()
      rig = kit.start(database, ORDER)
      rig:append_all { { "A", "Placed" }, { "B", "Placed" }, { "C", "Placed" }, { "D", "Placed" }, { "A", "Paid" },
        { "C", "Paid" }, { "C", "Shipped" } }
      rig:run()
    end)

    after_each(function() rig:close() end)

    local function counts(code, ...)
      local result = application.json.decode(rig.app:expect(code, "sagas", "--json", ...).out)
      return { result.changed, result.skipped, result.refused }, result
    end

    local function show(id)
      rig.host:advance(0)
      rig:run()
      return rig.host:call("sagas.show", { type = "order", id = id })
    end

    local function ids()
      local list = {}
      for i, saga in ipairs(rig.host:call("sagas.list").sagas) do list[i] = saga.id end
      return table.concat(list)
    end

    it("retries the sagas that list prints, and skips those that await nothing", function()
      assert.same({ 2, 1, 0 }, (counts(0, "retry", "order", "--all", "--limit=3")))
      assert.same({ 2, 2, 1 }, { show("A").steps[2].sends, show("B").steps[1].sends, show("D").steps[1].sends })
      assert.same({ 0, 0, 0 }, (counts(0, "retry", "--state=stuck")))
    end)

    it("cancels the other sagas if one is refused, and each only once", function()
      assert.same({ 2, 1, 1 }, (counts(3, "cancel", "--all", "--dry-run")))
      assert.equal("SENT", show("B").step_state)
      local found, result = counts(3, "cancel", "--all")
      assert.same({ { 2, 1, 1 }, "A" }, { found, result.refusals[1].id })
      assert.same({ "SENT", "COMPENSATING", "COMPENSATING" },
        { show("A").step_state, show("B").step_state, show("D").step_state })
      assert.same({ 0, 3, 1 }, (counts(3, "cancel", "--all")))
      assert.matches("nothing changed", rig.app:ok("sagas", "cancel", "order", "B"))
    end)

    it("shows and logs what an operator did, and keeps it apart from the reason", function()
      rig:reopen { log = { level = "info" } }
      for _, action in ipairs { "retry", "retry", "cancel", "retry", "confirm" } do
        rig.host:call("sagas." .. action, { type = "order", id = "B", step = action == "confirm" and "pay" or nil })
        show "B"
      end
      local step, done = show("B").steps[1], {}
      for i, item in ipairs(step.operator) do done[i] = item.action .. (item.compensation and " back" or "") end
      assert.same({ "retry", "cancel", "retry back", "confirm back" }, done)
      assert.equal("cancelled by an operator", step.failure_reason)
      assert.matches("confirmed the compensation of step 'pay'.*Z +by an operator",
        rig.app:ok("sagas", "show", "order", "B"))
      assert.matches("saga 'B': an operator confirmed the compensation of step 'pay'", rig:log())
      assert.equal(1, select(2, rig:log():gsub("an operator cancelled", "")))
    end)

    it("deletes active sagas only with --force, and nothing in a dry run", function()
      assert.equal(rig.app:ok("sagas", "--state=completed"),
        rig.app:expect(3, "sagas", "delete", "--all", "--dry-run").out)
      assert.equal("ABCD", ids())
      assert.matches("refused: saga 'A'.*'B'.*'D'.*3 sagas refused", rig.app:expect(3, "sagas", "delete", "--all").err)
      assert.equal("ABD", ids())
      assert.matches("^1 saga deleted", rig.app:ok("sagas", "delete", "--text=B", "--force"))
      assert.equal("AD", ids())
    end)

    it("spares a saga that has stopped matching since its page was read", function()
      rig:trigger { name = "meanwhile", at = "AFTER DELETE", on = "SAGA_DEADLINES", only = "OLD.saga_id = 'A'",
        body = [[UPDATE SAGA_INSTANCES SET version = version + 1,
          completed_at = CASE WHEN saga_id = 'B' THEN OLD.due_at END WHERE saga_id IN ('B', 'D')]] }
      assert.same({ 2, 1, 0 }, (counts(0, "delete", "--state=active", "--force")))
      assert.equal("BC", ids())
    end)

    if database.name ~= "sqlite" then return end

    it("changes only the instances that a dry run has counted", function()
      local counted = rig.host:call("sagas.delete-many", { all = true, force = true, dry_run = true, ids_only = true })
      rig.app:ok("sagas", "delete", "order", "B", "--force")
      rig:append("B", "Placed")
      rig:run()
      assert.equal(3, rig.host:call("sagas.delete-many", { ids = counted.ids, force = true }).changed)
      assert.equal("B", ids())
    end)

    it("continues after a whole page of refusals #wide", function()
      local events = {}
      for i = 1, 1001 do events[i] = { "A" .. i, "Placed" } end
      rig:append_all(events)
      rig:run()
      local found, result = counts(3, "delete", "--all")
      assert.same({ { 1, 0, 1004 }, 1000 }, { found, #result.refusals })
    end)

    it("refuses arguments that are incomplete or contradict each other", function()
      for _, case in ipairs {
        { "specify which sagas", "delete", "order", "--force" }, { "specify which sagas", "cancel" },
        { "without an id", "delete", "order", "C", "--all" }, { "cannot narrow", "delete", "--all", "--cursor=x" },
        { "%-%-force requires %-%-fresh", "retry", "order", "B", "--force" },
        { "takes a JSON object", "confirm", "order", "B", "pay", "--payload=[]" },
        { "takes a JSON object: ", "confirm", "order", "B", "pay", "--payload={" },
      } do
        assert.matches(case[1], rig.app:fails(64, "sagas", unpack(case, 2)))
      end
      assert.equal("ABCD", ids())
    end)

    it("records no confirmation if the reply came first", function()
      rig.app:ok("sagas", "confirm", "order", "B", "pay")
      rig:append("B", "Paid")
      rig:run()
      assert.is_nil(show("B").steps[1].operator)
    end)

    it("shows why a repair failed, and does not record it as done", function()
      rig.app:ok("sagas", "confirm", "order", "B", "pay", '--payload={"receipt":1}')
      assert.is_nil(show("B").steps[1].operator)
      assert.matches("requested a repair, which failed: .*spec.lua", rig.app:ok("sagas", "show", "order", "B"))
    end)

    it("offers the actions to saga tests", function()
      local saga = testing.saga(dofile(rig.app.path .. "/handlers/spec.lua")[1], { host = rig.host })
      assert.equal(2, saga:start(moontide.event "Placed"):retry():history()[1].sends)
      saga:relay()
      assert.error_matches(function() saga:retry { fresh = true } end, "force")
      local history = saga:retry({ fresh = true, force = true }):confirm("pay", { receipt = "R-1" }):history()
      assert.same({ "fresh", "confirm" }, { history[1].operator[2].action, history[2].operator[1].action })
      assert.is_nil(history[2].reason)
      assert.saga_state(saga, { receipt = "R-1" })
      assert.error_matches(function() saga:cancel() end, "pivot")
      assert.ended(saga:confirm("ship", {}))
    end)
  end)
end)
