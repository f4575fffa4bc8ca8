-- `restart` and conditional steps. The model (spec/proof/model) combines them with failures and batch sizes.
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"
local moontide = require "moontide"

local LOAN = [[
return moontide.saga "loan" { id = function(event) return event.key end, starts = { "Lent" }, restart = %s,
  associations = { card = { value = moontide.by "card", events = { "Swiped" }, unknown = "ignore" } },
  on = {
    Lent = function(saga, event, ctx)
      saga.state.cards = (saga.state.cards or "") .. event.payload.card
      saga:associate("card", event.payload.card)
      ctx:emit("Watched", saga.state)
    end,
    Swiped = function(_, event, ctx) ctx:emit("Seen", event.payload) end,
    Returned = function(saga) saga:complete() end,
  } }]]

local ORDER = [[
return { moontide.publisher "bank" { to = "stdout:" },
  moontide.saga "order" { id = function(event) return event.key end, starts = { "Placed" }, restart = true,
    on_error = "halt", steps = {
      { name = "pay", to = "bank", command = "Pay", timeout = "1m", succeeds = "Paid", fails = "Declined",
        when = function(saga, event) %s end, compensate = { command = "Void", succeeds = "Voided" } },
      { name = "ship", to = "bank", command = "Ship", timeout = "1h", pivot = true,
        succeeds = "Shipped", fails = "Lost" },
    } } }]]

dialect.each(function(database)
  local rig
  after_each(function() rig:close() end)

  local function give(...)
    local list = {}
    for i, event in ipairs { ... } do list[i] = { "A", event[1] or event, event[2] or {} } end
    rig:append_all(list)
    rig:run()
  end
  local function members(list, name)
    local found = {}
    for i, item in ipairs(list) do found[i] = name and item.payload[name] or item.type end
    return table.concat(found, " ")
  end

  describe("a start event for a completed saga", function()
    local function lend(restart, batch)
      rig = kit.start(database, LOAN:format(restart), { batch = batch })
      give({ "Lent", { card = "a" } }, "Returned")
      give({ "Lent", { card = "b" } }, "Returned", { "Lent", { card = "c" } },
        { "Swiped", { card = "a" } }, { "Swiped", { card = "b" } }, { "Swiped", { card = "c" } })
      return members(rig.host:emitted "Watched", "cards"), members(rig.host:emitted "Seen", "card")
    end

    for _, batch in ipairs { 1, 500 } do
      it("begins a new instance without the former state and values, in batches of " .. batch, function()
        assert.same({ "a b c", "c" }, { lend("true", batch) })
        assert.equal(1, rig:value "SELECT count(*) AS value FROM SAGA_INSTANCES")
      end)
    end

    for restart, reported in pairs { ["nil"] = true, ["false"] = false } do
      it(("is ignored, and %s with restart = %s"):format(reported and "reported" or "not reported", restart), function()
        assert.same({ "a", "" }, { lend(restart) })
        assert.equal(reported, rig.app:moontide("status").out:find "has ignored 2 start events" ~= nil)
      end)
    end

    it("ignores a reply to a command of the former instance", function()
      rig = kit.start(database, ORDER:format "return true")
      give("Placed", "Paid", "Shipped", "Placed")
      local function paid(metadata)
        rig:append("A", "Paid", {}, { metadata = metadata })
        rig:run()
        return members(rig.host:published())
      end
      local former = rig.host:published()[1].id
      assert.equal("Pay Ship Pay", paid { command_id = former })
      assert.equal("Pay Ship Pay", paid { causation_id = former })
      assert.equal("Pay Ship Pay Ship", paid { causation_id = "0195f3a0-7c1e-7000-8000-00000000000a" })
    end)

    for _, replies in ipairs { { "Declined", "Voided" }, { "Voided", "Declined" } } do
      it("starts again after a timeout and " .. table.concat(replies, ", "), function()
        rig = kit.start(database, ORDER:format "return true")
        give "Placed"
        rig.host:advance "2m"
        rig:run()
        give(replies[1], replies[2])
        give "Placed"
        assert.equal("Pay Void Pay", members(rig.host:published()))
      end)
    end

    for _, restart in ipairs { true, false } do
      it(("is %s during a step with restart = %s"):format(restart and "reported" or "a duplicate", restart), function()
        local script = ORDER:format "return true":gsub("(restart = )true", "%1" .. tostring(restart))
        rig = kit.start(database, script)
        local function warns(...)
          for _, type in ipairs { ... } do rig:append("A", type, {}) end
          rig.host:close() -- or the program waits for its leases
          local log = rig.app:moontide("run", "--until-idle").err
          rig:open()
          return log:find "level=warn[^\n]*ignored the start event" ~= nil
        end
        assert.is_false(warns("Placed", "Paid", "Shipped", "Placed"))
        rig:append_all { { "B", "Placed", {} }, { "B", "Placed", {} } }
        assert.equal(restart, warns())
        assert.equal(restart, rig.app:moontide("status").out:find "'Placed' was ignored during a step" ~= nil)
      end)
    end

    it("is kept as a dead letter during a compensation", function()
      rig = kit.start(database, ORDER:format "return true")
      give("Placed", "Paid", "Lost", "Placed", "Voided")
      rig.host:call("dead-letters.retry", { all = true })
      rig:run()
      assert.equal("Pay Ship Void Pay", members(rig.host:published()))
    end)

    it("sends new commands, but waits while a step is unanswered", function()
      rig = kit.start(database, ORDER:format "return true")
      give("Placed", "Paid", "Shipped", "Placed")
      local sent = rig.host:published()
      assert.equal("Pay Ship Pay", members(sent))
      assert.not_equal(sent[1].id, sent[3].id)
      rig.host:advance "2m"
      rig:run()
      give("Voided", "Placed")
      assert.matches("^restart: .*cannot start again", rig:undelivered()[1].reason)
      give "Paid"
      assert.equal("Pay Ship Pay Void Void", members(rig.host:published()))
    end)
  end)

  describe("a conditional step", function()
    it("is skipped with its compensation, even if `when` changes later", function()
      rig = kit.start(database, ORDER:format "return event.payload.total")
      give { "Placed", { total = moontide.null } }
      rig:script(ORDER:format "return true")
      rig:reopen()
      give("Paid", "Lost")
      assert.equal("Ship", members(rig.host:published()))
      local saga = rig.host:call("sagas.show", { type = "order", id = "A" })
      assert.same({ "SKIPPED", "FAILED", "cancelled" }, { saga.steps[1].state, saga.steps[2].state, saga.outcome })
    end)

    it("fails if `when` returns nothing", function()
      rig = kit.start(database, ORDER:format "")
      give "Placed"
      assert.matches("when returned nothing", rig:undelivered()[1].reason)
    end)
  end)
end)
