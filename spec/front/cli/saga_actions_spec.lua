-- An operator's actions on one saga and on many, from the command line and the testing kit.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"
local moontide = require "moontide"
local testing = require "moontide.testing"

local ORDER = [[
return { moontide.saga "order" { id = function(e) return e.key end, starts = { "Placed" },
    on = { Paid = function(saga, event) saga.state.receipt = event.payload.receipt end },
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

    it("offers the actions to saga tests", function()
      local saga = testing.saga(dofile(rig.app.path .. "/handlers/spec.lua")[1], { host = rig.host })
      assert.equal(2, saga:start(moontide.event "Placed"):retry():history()[1].sends)
      assert.ended(saga:confirm("pay"):confirm "ship")
    end)
  end)
end)
