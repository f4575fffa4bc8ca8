-- Replies to a step that timed out, and that later scripts no longer declare.
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local STOCK = [[{ name = "stock", to = "out", command = "Reserve", timeout = "5m", succeeds = "Reserved",
  fails = "Unavailable", compensate = { command = "Release", succeeds = "Released" } },]]
local GREET = [[{ name = "greet", to = "out", command = "Greet", timeout = "5m", succeeds = "Greeted",
  compensate = false },]]
local SHIP = [[{ name = "ship", to = "out", command = "Ship", timeout = "9h", succeeds = "Shipped",
  compensate = false },]]

local function order(steps, others)
  return ([[return { moontide.publisher "out" { to = "stdout:" },
    moontide.saga "order" { id = moontide.by "order", starts = { "Placed" }, steps = { %s } }, %s }]])
    :format(steps, others or "")
end

dialect.each(function(database)
  describe("the late success of a removed step", function()
    local rig

    after_each(function() rig:close() end)

    local function tell(id, event_type, options)
      rig:append(id, event_type, { order = id }, options)
      rig:run()
    end

    local function pass(time)
      rig.host:advance(time)
      rig:run()
    end

    -- O-1 and O-2 are cancelled without a reply to `stock`, and O-3 has succeeded.
    local function start(others)
      rig = kit.start(database, order(STOCK .. SHIP, others))
      for _, id in ipairs { "O-1", "O-2", "O-3" } do tell(id, "Placed") end
      tell("O-3", "Reserved")
      tell("O-3", "Shipped")
      pass "6m"
      tell("O-1", "Released")
      tell("O-2", "Released")
    end

    local function deploy(script)
      rig:script(script)
      rig:reopen()
      rig:run()
    end

    local function logged() return select(2, rig:log():gsub("undo it manually", "")) end

    it("is announced by the plan that removes the step", function()
      start()
      rig:script(order(SHIP))
      assert.matches("loses the step 'stock', which has 2 unanswered commands, for example in saga 'O%-1'",
        rig.app:ok "plan")
      deploy(order(SHIP))
      assert.equal("", rig.app:ok "plan")
    end)

    for name, others in pairs { ["an undeclared"] = "", ["a declared"] = 'moontide.event_type "Reserved" {}' } do
      it("is logged once, and listed by the plan, with " .. name .. " event type", function()
        start(others)
        deploy(order(SHIP, others))
        tell("O-2", "Reserved")
        pass "2m"
        local sentence = "step 'stock' of saga 'O%-2' has got the late reply 'Reserved' at position 8 .* undo it"
        assert.matches(sentence, rig:log())
        assert.matches(sentence, rig.app:ok "plan")
        deploy(order(SHIP, others))
        pass "2m"
        assert.equal(1, logged())
      end)
    end

    local function problems()
      local list = {}
      for _, saga in ipairs(rig.host:call("sagas.list", { state = "unresolved" }).sagas) do
        for _, p in ipairs(saga.problems) do list[#list + 1] = ("%s %s %s"):format(saga.id, p.step, p.problem) end
      end
      return table.concat(list, ", ")
    end

    it("is a problem until a person resolves it, which silences the log and the plan", function()
      start()
      deploy(order(SHIP))
      tell("O-2", "Reserved")
      pass "2m"
      assert.equal("O-2 stock late_removed", problems())
      assert.matches("'O%-2', whose step 'stock' has succeeded after", table.concat(rig.host:call("status").problems))
      assert.matches("undo it manually, then run `moontide sagas resolve`", rig.app:ok "plan")
      rig.app:ok("sagas", "resolve", "order", "O-2", "--note=released")
      tell("O-2", "Reserved")
      pass "2m"
      assert.same({ "", 1, "" }, { problems(), logged(), rig.app:ok "plan" })
    end)

    it("is undone only once if its step returns, and retrying the dead letters ends every report", function()
      start()
      deploy(order(SHIP))
      tell("O-1", "Reserved")
      tell("O-2", "Reserved")
      pass "2m"
      rig.app:ok("sagas", "resolve", "order", "O-1", "--note=released")
      deploy(order(STOCK .. SHIP))
      pass "2m"
      assert.equal("O-2 stock late_removed", problems())
      assert.equal(2, rig.host:call("dead-letters.retry", { all = true }).retried)
      pass "2m"
      assert.same({ "", 0 }, { problems(), #rig.host:call("dead-letters.list").messages })
      assert.same({ { saga_id = "O-2", state = "COMPENSATING" } },
        rig:query "SELECT saga_id, state FROM SAGA_STEPS WHERE round = 2")
    end)

    it("raises no problem if it came before the position that the migration has stored", function()
      start()
      deploy(order(SHIP))
      tell("O-1", "Reserved")
      rig:query [[UPDATE MOONTIDE_STATE SET value = '{"position":0,"raises_after":8}' WHERE kind = 'late-success']]
      pass "2m"
      assert.same({ "", 1 }, { problems(), logged() })
      tell("O-2", "Reserved")
      pass "2m"
      assert.equal("O-2 stock late_removed", problems())
    end)

    it("is found by its command id, if the id function no longer knows it", function()
      start()
      local id = rig:value "SELECT command_id AS value FROM SAGA_STEPS WHERE saga_id = 'O-1'"
      deploy(order(SHIP))
      rig:append("other", "Reserved", {}, { metadata = { command_id = id } })
      pass "2m"
      assert.matches("saga 'O%-1' has got the late reply", rig:log())
    end)

    it("is not confused with a failure, a duplicate, another command or a compensated success", function()
      start()
      tell("O-2", "Reserved")
      tell("O-2", "Released")
      deploy(order(SHIP))
      tell("O-1", "Unavailable")
      tell("O-1", "Reserved", { metadata = { command_id = "00000000-0000-4000-8000-000000000001" } })
      for _, id in ipairs { "O-2", "O-3", "O-4" } do tell(id, "Reserved") end
      pass "2m"
      assert.same({ 0, "" }, { logged(), rig.app:ok "plan" })
    end)

    it("needs no remedy if the step had nothing to undo", function()
      rig = kit.start(database, order(GREET .. SHIP))
      tell("O-1", "Placed")
      pass "6m"
      rig:script(order(SHIP))
      assert.not_matches("unanswered", rig.app:ok "plan")
      deploy(order(SHIP))
      tell("O-1", "Greeted")
      assert.matches("late reply 'Greeted'.* nothing to undo", rig.app:ok "plan")
      pass "2m"
      assert.equal("", problems())
    end)
  end)
end)
