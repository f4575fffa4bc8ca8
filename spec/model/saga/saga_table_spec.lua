local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local SCRIPT = [[
local function saga(name)
  return moontide.saga(name) { id = moontide.by "id", starts = { "Placed" },
    steps = { { name = "pay", to = "out", command = "Pay", succeeds = "Paid", timeout = "1h", compensate = false } },
    on_end = function(instance, outcome, ctx) ctx:emit(name .. outcome, { id = instance.id }) end }
end
return { saga "order", saga "shared", moontide.publisher "out" { to = "stdout:" } }]]

dialect.each(function(database)
  describe("a saga with its own table", function()
    local rig

    local function configure(name)
      rig.app:configure(("partitions = 12, schema = { sagas = { order = %s } }"):format(name and ("%q"):format(name)))
    end
    local function use(name)
      configure(name)
      rig:reopen { schema = { sagas = { order = name } } }
    end
    local function count(name) return rig:value("SELECT count(*) AS value FROM " .. name) end

    before_each(function()
      rig = kit.start(database, SCRIPT)
      for _, id in ipairs { "A", "B", "C" } do rig:append(id, "Placed", { id = id }) end
      rig:run()
    end)

    after_each(function() rig:close() end)

    it("keeps its instances, steps and deadlines when the table is added, changed and removed", function()
      use "own"
      assert.same({ 3, 3 }, { count "own", count "SAGA_INSTANCES" })
      rig:append("A", "Paid", { id = "A" })
      rig:append("D", "Placed", { id = "D" })
      rig:run()
      use "other"
      assert.same({ 0, 4 }, { count "own", count "other" })
      use(nil)
      assert.same({ 0, 8 }, { count "other", count "SAGA_INSTANCES" })
      rig.host:advance "2h"
      rig:run()
      assert.same({ 1, 3 }, { #rig.host:emitted "orderCompleted", #rig.host:emitted "orderCancelled" })
    end)

    it("is known to the subcommands and to retention", function()
      use "own"
      local app = rig.app
      assert.matches("CREATE TABLE IF NOT EXISTS own", app:moontide("schema", "print").out)
      local list = app:json("sagas", "--limit", "4")
      assert.same({ 6, 4, "order", "shared" }, { list.total, #list.sagas, list.sagas[3].type, list.sagas[4].type })
      assert.equal("SENT", app:json("sagas", "show", "order", "A").steps[1].state)
      rig:query "DELETE FROM SAGA_DEADLINES"
      app:ok("sagas", "retry", "order", "A")
      app:ok("sagas", "confirm", "order", "A", "pay")
      app:ok("sagas", "delete", "order", "B", "--force")
      rig:run()
      assert.equal(2, count "own")
      rig.host:advance "400d"
      rig:run()
      assert.same({ { saga_id = "C" } }, rig:query "SELECT saga_id FROM own")
    end)

    it("keeps its table and retention period in the console", function()
      use "own"
      rig:append("A", "Paid", { id = "A" })
      rig:run()
      rig.app:configure [[partitions = 12, schema = { sagas = { order = "own" } },
        clock_offset = "40d", sagas = { keep = "90d" }, inbox = { keep = "none" }]]
      rig.app:ok("console", { stdin = "run()\n" })
      assert.same({ 3, 3 }, { count "own", count "SAGA_INSTANCES" })
    end)

    it("lets handlers read the table but not write it", function()
      rig.app:write("handlers/writer.lua", [[return require("moontide").listener "writer" {
        start = "beginning", on_error = "dead_letter", retry = { attempts = 1 },
        on = { Sql = function(event, ctx) ctx:query(event.payload.sql) end } }]])
      rig.app:configure "partitions = 12, schema = { sagas = { order = 'own', shared = 'other' } }"
      rig:reopen { schema = { sagas = { order = "own", shared = "other" } } }
      for _, sql in ipairs { "SELECT * FROM own", "DELETE FROM own", "DELETE FROM other", "DELETE FROM SAGA_STEPS" } do
        rig:append("W", "Sql", { sql = sql })
      end
      rig:run_program()
      assert.same({ 3, 3, 3 }, { #rig.app:json("dead-letters").messages, count "own", count "other" })
    end)

    if database.name ~= "sqlite" then
      it("stalls on a host that still has the old setting", function()
        configure "own"
        rig.app:ok("run", "--until-idle")
        rig:append("A", "Paid", { id = "A" })
        assert.error_matches(function() rig:run() end, "another host moved its instances")
        use "own"
        rig:run()
        assert.equal(1, #rig.host:emitted "orderCompleted")
      end)
    end
  end)
end)
