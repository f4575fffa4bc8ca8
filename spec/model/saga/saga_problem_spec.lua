-- Problems that only a person can settle stay visible until `sagas resolve`.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local ORDER = [[
return { moontide.saga "order" { id = function(e) return e.key end, starts = { "Placed" }, steps = {
      { name = "pay", to = "out", command = "Pay", timeout = "1h", succeeds = "Paid",
        compensate = { command = "Refund", succeeds = "Refunded" } },
      { name = "ship", to = "out", command = "Ship", timeout = "1h", succeeds = "Shipped", fails = "Lost",
        pivot = true } } },
  moontide.publisher "out" { to = "stdout:" } }]]

dialect.each(function(database)
  describe("an unresolved saga", function()
    local rig

    after_each(function() rig:close() end)

    local function tell(ids, event_type)
      local events = {}
      for i, id in ipairs(ids) do events[i] = { id, event_type } end
      rig:append_all(events)
      rig:run()
    end

    local function pass(time)
      rig.host:advance(time)
      rig:run()
    end

    -- Each of these orders is charged twice after a fresh retry, and then shipped.
    local function charge_twice(ids)
      local replies = {}
      tell(ids, "Placed")
      rig:relay()
      rig.host:call("sagas.retry-many", { state = "active", fresh = true, force = true })
      pass(0)
      for i, row in ipairs(rig:query [[SELECT saga_id, command_id FROM SAGA_STEPS
          WHERE step_name = 'pay' AND answered_at IS NULL ORDER BY round]]) do
        replies[i] = { row.saga_id, "Paid", {}, { metadata = { command_id = row.command_id } } }
      end
      rig:append_all(replies)
      rig:run()
      tell(ids, "Shipped")
    end

    -- A and B are unresolved, and C has completed normally.
    local function start(options)
      rig = kit.start(database, ORDER, options)
      charge_twice { "A", "B" }
      for _, event_type in ipairs { "Placed", "Paid", "Shipped" } do tell({ "C" }, event_type) end
    end

    local function ids(filter)
      local page, list = rig.host:call("sagas.list", filter), {}
      for i, saga in ipairs(page.sagas) do list[i] = saga.id end
      return table.concat(list), page
    end

    local function unresolved()
      local status = rig.host:call "status"
      for i, finding in ipairs(status.findings) do
        if finding.kind == "sagas_unresolved" then return { finding.subject, finding.count }, status.problems[i] end
      end
    end

    local function rounds() return rig:value "SELECT count(DISTINCT instance_id) AS value FROM MOONTIDE_SAGA_ROUNDS" end

    it("is reported and listed until a note resolves it", function()
      start()
      local found, sentence = unresolved()
      assert.same({ "order", 2 }, found)
      assert.matches("saga 'A', whose step 'pay' has succeeded twice: undo one .*resolve", sentence)
      assert.matches("A .*pay %(second_success%).*B .*pay %(second_success%)",
        rig.app:ok("sagas", "--state=unresolved"))
      local first, page = ids { state = "unresolved", limit = 1 }
      assert.same({ "A", 2, "B" }, { first, page.total, (ids { state = "unresolved", cursor = page.cursor }) })
      assert.matches("^dry run: 1 problem", rig.app:ok("sagas", "resolve", "order", "A", "--dry-run"))
      assert.equal("AB", (ids { state = "unresolved" }))

      local note = "'é%s\\\n" .. ("😀"):rep(994)
      assert.matches("^1 problem of saga 'A'", rig.app:ok("sagas", "resolve", "order", "A", "--note", note))
      assert.matches("nothing changed", rig.app:ok("sagas", "resolve", "order", "A", "--note", "again"))
      local problem = rig.host:call("sagas.show", { type = "order", id = "A" }).problems[1]
      assert.same({ "second_success", "pay", note }, { problem.problem, problem.step, problem.note })
      assert.matches("has succeeded twice .*resolved at .*😀", rig.app:ok("sagas", "show", "order", "A"))
      assert.same({ { "order", 1 }, "B" }, { unresolved(), (ids { state = "unresolved" }) })
    end)

    it("is resolved together with the others that match the filters", function()
      start()
      local function resolve(...)
        local result = application.json.decode(rig.app:ok("sagas", "--json", "resolve", ...))
        return { result.changed, result.skipped }
      end
      assert.same({ 2, 1 }, resolve("order", "--all", "--dry-run"))
      assert.same({ 1, 0 }, resolve("--state=unresolved", "--text=B", "--note=refunded"))
      assert.equal("A", (ids { state = "unresolved" }))
      assert.same({ 1, 2 }, resolve("--all", "--note=waived"))
      assert.is_nil(unresolved())
      assert.equal("refunded", rig.host:call("sagas.show", { type = "order", id = "B" }).problems[1].note)
    end)

    it("outlasts sagas.keep, and then goes with its rounds", function()
      start()
      pass "31d"
      assert.same({ "AB", 2 }, { ids(), rounds() })
      rig.host:call("sagas.resolve", { type = "order", id = "A", note = "refunded" })
      pass "2m"
      assert.same({ "B", 1 }, { ids(), rounds() })
    end)

    it("is deleted only with --force", function()
      start()
      assert.matches("unresolved, because its step 'pay' has succeeded twice",
        rig.app:fails(3, "sagas", "delete", "order", "A"))
      rig.app:expect(3, "sagas", "delete", "--all")
      assert.equal("AB", (ids()))
      rig.app:ok("sagas", "delete", "order", "A", "--force")
      assert.same({ "B", 1 }, { ids(), rounds() })
    end)

    it("is found in a saga's own table", function()
      rig = kit.start(database, ORDER)
      rig.app:write("moontide.conf.lua", rig.app:read("moontide.conf.lua"):gsub("partitions =",
        'schema = { sagas = { order = "order_sagas" } }, %0'))
      rig:reopen()
      charge_twice { "A" }
      pass "31d"
      assert.same({ "A", 1 }, { ids { state = "unresolved" }, rig:value "SELECT count(*) AS value FROM order_sagas" })
      assert.equal(1, rig.host:call("sagas.resolve", { type = "order", id = "A", note = "refunded" }).changed)
    end)

    if database.name ~= "sqlite" then return end

    it("does not keep retention from the sagas after a whole batch of its kind", function()
      local many = {}
      for i = 1, 201 do many[i] = "A" .. i end
      rig = kit.start(database, ORDER)
      charge_twice(many)
      pass "1m"
      for _, event_type in ipairs { "Placed", "Paid", "Shipped" } do tell({ "C" }, event_type) end
      pass "31d"
      assert.same({ 201, "" }, { rig.host:call("sagas.list").total, (ids { id = "C" }) })
    end)

    it("needs a note, and a saga or type that exists", function()
      start()
      for _, case in ipairs {
        { 64, "needs %-%-note", "order", "A" }, { 64, "needs %-%-note", "order", "A", "--note= " },
        { 64, "more than 1000", "order", "A", "--note=" .. ("x"):rep(1001) },
        { 64, "specify which", "order", "--note=x" }, { 1, "no saga 'Z'", "order", "Z", "--note=x" },
        { 1, "no saga type 'oder'", "oder", "--all", "--note=x" },
      } do
        assert.matches(case[2], rig.app:fails(case[1], "sagas", "resolve", unpack(case, 3)))
      end
      assert.equal("AB", (ids { state = "unresolved" }))
      for _, action in ipairs { "cancel", "retry", "delete" } do
        assert.matches("there is no saga type 'oder'", rig.app:fails(1, "sagas", action, "oder", "--all"))
      end
      assert.equal("", rig.app:expect(0, "sagas", "cancel", "order", "--state=stuck").err)
    end)
  end)
end)
