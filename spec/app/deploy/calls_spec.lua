-- Changes of a saga whose steps have `call`, and how the tools describe such steps.
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local PAY = [[{ name = "pay", timeout = "1h", call = function() return { charge = "C-1" } end,
  compensate = { call = function(_, ctx) ctx:emit("Refunded", {}) end } },]]
local HOLD = [[{ name = "hold", timeout = "1h", call = function() end, compensate = false },]]
local SHIP = [[{ name = "ship", timeout = "1h", pivot = true, call = function(_, ctx) ctx:emit("Shipped", {}) end },]]
local PUBLISHED = [[{ name = "ship", timeout = "1h", pivot = true, to = "out", command = "Ship", succeeds = "Done" },]]
local LOCAL = [[{ name = "ship", pivot = true, aggregate = "dock", command = "ship" },]]

local function order(steps, name, more)
  return ([[return { moontide.publisher "out" { to = "stdout:" },
    moontide.aggregate "dock" { apply = { Left = function() end },
      commands = { ship = function() return moontide.event "Left" end,
        refuse = function() return moontide.reject "no" end } },
    moontide.saga "%s" { %s id = function(e) return e.key end, starts = { "Placed" }, start = "beginning",
      steps = { %s } } }]]):format(name or "order", more or "", steps)
end

dialect.each(function(database)
  describe("a step with a call", function()
    local rig

    after_each(function() rig:close() end)

    local function pass(time)
      rig.host:advance(time)
      rig:run()
    end

    -- The saga A runs until it awaits the paused call.
    local function start(steps, paused)
      rig = kit.start(database, order(steps))
      if paused then rig.host:call("jobs.pause", { listener = paused }) end
      rig:append("A", "Placed")
      rig:run()
    end

    local function plan(code, ...)
      rig:script(order(...))
      return rig.app:expect(code, "plan").out
    end

    local function outcome(name)
      pass "1m"
      return rig.host:call("sagas.show", { type = name or "order", id = "A" }).outcome
    end

    local function emitted(event_type)
      return rig:value("SELECT count(*) AS value FROM EVENT_CAPTURE_RECORDS WHERE event_type = ?", event_type)
    end

    it("is announced by the plan that adds it, and skipped by the sagas that are past it", function()
      start(PAY .. SHIP, "order:ship")
      local out = plan(0, PAY .. HOLD .. SHIP)
      assert.matches("step 'hold' of saga 'order' has a new call", out)
      assert.matches("gains the step 'hold'", out)
      assert.not_matches("listener", out)
      rig:reload()
      rig.host:call("jobs.resume", { listener = "order:ship" })
      assert.same({ "completed", 1, "" }, { outcome(), emitted "Shipped", rig.app:ok "plan" })
    end)

    it("cannot be removed, renamed or moved while a saga needs it", function()
      start(PAY .. HOLD .. SHIP, "order:hold")
      for steps, sentence in pairs {
        [PAY .. SHIP] = "1 saga awaits the step 'hold'.*call 'order:hold' has unfinished jobs",
        [PAY .. HOLD:gsub("hold", "keep") .. SHIP] = "1 saga awaits the step 'hold'",
        [HOLD .. SHIP] = "step 'pay' of saga 'A' is SUCCEEDED, but",
        [PAY .. SHIP:gsub("pivot = true", "compensate = false") .. HOLD] = "would skip the step 'ship'",
      } do
        assert.matches(sentence, plan(3, steps))
        assert.has_error(function() rig:reload() end)
      end
      rig.host:call("jobs.resume", { listener = "order:hold" })
      assert.equal("completed", outcome())
      assert.not_matches("unfinished", plan(0, SHIP))
    end)

    it("holds only the sagas that await it during a rollback, and continues when it returns", function()
      start(PAY .. SHIP)
      rig:script(order(PAY .. HOLD .. SHIP))
      rig:reload()
      rig.host:call("jobs.pause", { listener = "order:hold" })
      rig:append("B", "Placed")
      rig:run()
      assert.matches("1 saga awaits the step 'hold'", plan(0, PAY .. SHIP))
      rig:reload()
      rig:append("C", "Placed")
      rig:script(order(PAY .. HOLD .. SHIP))
      rig:reload()
      rig.host:call("jobs.resume", { listener = "order:hold" })
      pass "1m"
      assert.same({ 3, 0, 0 }, { emitted "Shipped", emitted "Refunded", rig.host:call("deadlines.list").total })
    end)

    it("continues under the saga's new name", function()
      start(PAY .. SHIP, "order:ship")
      assert.matches("call 'sale:ship' takes over the jobs of 'order:ship'",
        plan(0, PAY .. SHIP, "sale", 'renamed_from = "order",'))
      rig:reopen()
      rig:run()
      rig.host:call("jobs.resume", { listener = "sale:ship" })
      assert.same({ "completed", 1 }, { outcome "sale", emitted "Shipped" })
    end)

    it("keeps its kind while a saga awaits it", function()
      start(PAY .. SHIP, "order:ship")
      assert.matches("step 'ship' changes from `call` to `to` while 1 saga awaits it", plan(3, PAY .. PUBLISHED))
      assert.has_error(function() rig:reload() end)
      assert.matches("from `call` to `aggregate`", plan(3, PAY .. LOCAL))
      plan(0, PAY:gsub("compensate = .*", 'compensate = { aggregate = "dock", command = "ship" } },') .. SHIP)
      rig.host:call("jobs.resume", { listener = "order:ship" })
      assert.equal("completed", outcome())
      plan(0, PAY .. PUBLISHED)
      rig:reload()
      rig:append("B", "Placed")
      rig:run()
      assert.matches("no longer accepts the reply 'Done', which 1 saga awaits", plan(3, PAY .. SHIP))
    end)

    it("cannot replace a local compensation that a saga awaits", function()
      local refused = LOCAL:gsub('command = "ship"', 'command = "refuse"')
      start(PAY:gsub("compensate = .*", 'compensate = { aggregate = "dock", command = "refuse" } },') .. refused)
      assert.matches("the compensation of its step 'pay' changes from `aggregate` to `call`", plan(3, PAY .. refused))
    end)

    it("fails visibly, and sends no empty message, after an accepted change to a published command", function()
      start(PAY .. SHIP, "order:ship")
      rig:script(order(PAY .. PUBLISHED))
      rig.host:reload { accept = true }
      pass "2h"
      assert.same({}, rig:query "SELECT id FROM OUTBOX")
      assert.matches("cannot be sent again", rig.app:ok("deadlines", "show", "order", "A"))
      rig.host:call("sagas.retry", { type = "order", id = "A", fresh = true, force = true })
      pass "1m"
      assert.matches('"saga_id": ?"A"', rig.app:ok("outbox", "show", rig:value "SELECT id AS value FROM OUTBOX"))
    end)

    it("loses its waiting job with its saga, without running", function()
      start(PAY .. SHIP, "order:ship")
      rig.app:ok("sagas", "delete", "order", "A", "--force")
      rig.host:call("jobs.resume", { listener = "order:ship" })
      pass "1m"
      assert.same({ 0, 0, 0 }, { emitted "Shipped", #rig.host:call("jobs.list").jobs,
        rig:value "SELECT count(*) AS value FROM MOONTIDE_SAGA_ROUNDS" })
    end)

    if database.name ~= "sqlite" then return end

    it("is described as a part of its saga, and not as a listener", function()
      start(PAY .. SHIP)
      local out, kinds, steps = rig.app:ok "check", {}, nil
      assert.matches("calls order:pay, order:pay:compensation, order:ship\n", out)
      assert.not_matches("listener", out:match "Declarations.*")
      for _, d in ipairs(rig.host:call("declarations.list").declarations) do
        kinds[d.name], steps = ("%s %s"):format(d.kind, d.step), d.kind == "saga" and d.steps or steps
      end
      assert.same({ "call pay", "call ship" }, { kinds["order:pay:compensation"], kinds["order:ship"] })
      assert.same({ "order:pay", "order:pay:compensation" },
        { steps[1].call, steps[1].compensation_call, steps[1].publisher, steps[1].compensation_publisher })
    end)

    it("shows its result, and where the errors of an overdue one are", function()
      start(PAY .. SHIP:gsub("ctx:emit%b()", 'error "down"'))
      pass "2h"
      assert.matches('result +pay: {"charge":"C%-1"}.*may have run.*ship [^\n]* yes\n',
        rig.app:ok("sagas", "show", "order", "A"))
      assert.matches("1 command has not succeeded .*`moontide jobs %-%-listener order:ship` has the call's errors",
        table.concat(rig.host:call("status").problems))
      assert.matches("down", rig.app:ok("jobs", "--listener", "order:ship"))
    end)
  end)
end)
