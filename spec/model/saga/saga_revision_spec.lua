-- `revision` and `upcast` for the state of a saga.
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"
local moontide = require "moontide"
local testing = require "moontide.testing"

-- `seen` records the state that each handler receives.
local function script(options, initial)
  return ([[return moontide.saga "order" { id = moontide.by "id", starts = { "Placed" }, %s
    initial = function() return %s end,
    on = { Placed = function(saga) saga:deadline("late", "1h") end,
      Seen = function(saga, _, ctx) ctx:emit("seen", saga.state) end,
      Fails = function(saga) saga.state.cents = -1 error(moontide.permanent "no") end,
      Ended = function(saga) saga:complete() end },
    on_error = "dead_letter", deadlines = { late = function(saga, _, ctx) ctx:emit("seen", saga.state) end } }]])
    :format(options, initial)
end

local CENTS = "[0] = function(state) return { total = state.total * 100 } end"
local FIRST = script("", "{ total = 7 }")
local SECOND = script("revision = 1, upcast = { " .. CENTS .. " },", "{ total = 900 }")
local RENAME = "[1] = { rename = { total = 'cents' } }"
local THIRD = script("revision = 2, upcast = { " .. CENTS .. ", " .. RENAME .. " },", "{ cents = 500 }")

describe("the revision of a saga", function()
  it("is checked like that of an event type", function()
    for reason, options in pairs {
      ["upcast has a gap"] = { revision = 2, upcast = { [0] = type } },
      ["not below revision"] = { upcast = { [0] = type } },
      ["revision is"] = { revision = -1 },
    } do
      options.id, options.starts, options.on = moontide.by "id", { "A" }, { A = type }
      assert.error_matches(function() moontide.saga "order"(options) end, reason)
    end
  end)
end)

dialect.each(function(database)
  describe("the state of a saga", function()
    local rig

    local function give(id, ...)
      for _, event_type in ipairs { ... } do rig:append(id, event_type, { id = id }) end
      rig:run()
    end

    local function deploy(text)
      rig:script(text)
      rig:reopen()
    end

    local function seen()
      local list = {}
      for i, event in ipairs(rig.host:emitted "seen") do list[i] = event.payload end
      return list
    end

    local function revision(id) return rig.host:call("sagas.show", { type = "order", id = id }).revision end

    before_each(function()
      rig = kit.start(database, FIRST)
      give("A", "Placed")
    end)

    after_each(function() rig:close() end)

    it("is upcast once, from whichever revision it has", function()
      deploy(SECOND)
      give("B", "Placed", "Seen")
      assert.same({ nil, 1 }, { revision "A", (revision "B") })
      deploy(THIRD)
      give("A", "Seen", "Seen")
      give("A", "Seen")
      give("B", "Seen")
      assert.same({ { total = 900 }, { cents = 700 }, { cents = 700 }, { cents = 700 }, { cents = 900 } }, seen())
      assert.same({ 2, 2 }, { revision "A", revision "B" })
    end)

    it("keeps its revision if the handler fails, and is upcast for a deadline", function()
      deploy(SECOND)
      give("A", "Fails")
      assert.is_nil(revision "A")
      give("A", "Fails", "Seen")
      rig.host:advance "2h"
      rig:run()
      assert.same({ { total = 700 }, { total = 700 } }, seen())
    end)

    it("makes older scripts wait without an attempt, while other sagas continue", function()
      give("B", "Placed")
      deploy(SECOND)
      give("A", "Seen")
      deploy(FIRST)
      give("A", "Seen")
      give("B", "Seen")
      assert.same({ { total = 700 }, { total = 7 } }, seen())
      assert.matches("newer revision: the saga's state is stored with revision 1",
        rig:value "SELECT failure_reason AS value FROM CONSUMER_UNDELIVERED_MESSAGES")
      assert.equal(0, rig:value "SELECT failure_count AS value FROM CONSUMER_UNDELIVERED_MESSAGES")
      deploy(SECOND)
      rig.host:advance "10m"
      rig:run()
      assert.same({ total = 700 }, seen()[3])
    end)

    it("makes a deadline of older scripts wait too, and a rollback reports that", function()
      deploy(SECOND)
      give("A", "Seen")
      rig:script(FIRST)
      assert.error_matches(function() rig:reload() end, "1 saga with a newer state would wait")
      rig.host:reload { accept = true }
      for _ = 1, 8 do
        rig.host:advance "2h"
        rig:run()
      end
      assert.same({ { status = "PENDING", attempts = 0 } }, rig:query "SELECT status, attempts FROM SAGA_DEADLINES")
      rig:script(SECOND)
      rig:reload()
      rig.host:advance "1m"
      rig:run()
      assert.same({ { total = 700 }, { total = 700 } }, seen())
    end)

    it("fails if a step returns something other than a table", function()
      deploy(script("revision = 1, upcast = { [0] = function(state) return state.total > 0 end },", "{}"))
      give("A", "Seen")
      rig.host:advance "10m"
      rig:run()
      assert.matches("upcast%[0%] returned true",
        rig:value "SELECT failure_reason AS value FROM CONSUMER_UNDELIVERED_MESSAGES")
    end)

    it("needs its upcast step until the saga has ended or been upcast", function()
      local without = script("revision = 2, upcast = { " .. RENAME .. " },", "{}")
      give("B", "Placed")
      deploy(SECOND)
      give("A", "Seen")
      rig:script(without)
      assert.error_matches(function() rig:reload() end, "state of 1 saga, .*from upcast%[0%] on")
      give("B", "Ended")
      rig:reload()
      give("A", "Seen")
      assert.same({ cents = 700 }, seen()[2])
    end)

    it("keeps its revision in another table and under another name", function()
      deploy(SECOND)
      give("A", "Seen")
      rig:reopen { schema = { sagas = { order = "own", purchase = "own2" } } }
      rig:reopen { schema = {} }
      deploy((FIRST:gsub('"order" {', '"purchase" { renamed_from = "order",')))
      give("A", "Seen")
      assert.same({ { total = 700 } }, seen())
    end)

    it("is exported with a dead letter", function()
      deploy(SECOND)
      give("A", "Seen", "Fails")
      local id = rig:value "SELECT id AS value FROM CONSUMER_UNDELIVERED_MESSAGES"
      assert.matches("SAGA_INSTANCES.-revision = 1", rig.app:ok("dead-letters", "export", id))
    end)
  end)
end)

describe("a dead letter that 0.7.0 has exported", function()
  it("restores the revision and the flags of steps into their columns", function()
    local rig = kit.start(require "spec.support.dialect_sqlite", SECOND)
    finally(function() rig:close() end)
    local id, at = "01a2f868-9e59-7c18-8977-d2c15d81f58", "2026-01-09T03:05:35.000000Z"
    local function step(round, state, reason)
      return { id = id .. round, instance_id = id .. 0, saga_type = "order", saga_id = "A", step_no = 1,
        step_name = "pay", round = round, state = state, command_id = id .. round, sends = 1, compensation_sends = 0,
        failure_reason = reason, sent_at = at, updated_at = at }
    end
    rig.host:reproduce { consumer = "order", attempt = 1, topic = "event-store", key = "A",
      message = { type = "Seen", payload = '{"id":"A"}', revision = 0, id = id .. 9, occurred_at = at, key = "A",
        aggregate_type = "t", aggregate_id = "A", position = 2, sequence = 1 },
      tables = {
        { name = "MOONTIDE_SAGA_REVISIONS", { instance_id = id .. 0, revision = 1 } },
        { name = "SAGA_INSTANCES",
          { id = id .. 0, saga_type = "order", saga_id = "A", state_json = '{"total":700}', version = 1 } },
        { name = "SAGA_STEPS", step(1, "SKIPPED", "[operator: fresh " .. at .. "] replaced by round 2; declined later"),
          step(2, "SENT", "cancellation requested") },
      } }
    local shown = rig.host:call("sagas.show", { type = "order", id = "A" })
    assert.same({ 700, "REPLACED", "replaced by round 2; declined later" },
      { shown.data.total, shown.steps[1].state, shown.steps[1].failure_reason })
    assert.equal(2, rig:value "SELECT round AS value FROM SAGA_STEPS WHERE cancel_requested = 1")
  end)
end)

describe("saga:restore", function()
  it("starts from an old state, or replaces the current one", function()
    local rig = kit.start(require "spec.support.dialect_sqlite", THIRD)
    finally(function() rig:close() end)
    local declaration = assert(loadstring("local moontide = ... " .. THIRD))(moontide)
    local saga = testing.saga(declaration, { host = rig.host })
    assert.same({ cents = 300 }, saga:restore({ total = 3 }, { revision = 0 }):give(moontide.event "Seen"):state())
    assert.same({ cents = 4 }, saga:restore({ total = 4 }, { revision = 1 }):give(moontide.event "Seen"):state())
    assert.same({ total = 5 }, saga:restore { total = 5 }:give(moontide.event "Seen"):state())
    assert.error_matches(function() saga:restore({}, { revision = 3 }) end, "from 0 to 2")
    assert.error_matches(function() saga:restore({}, { version = 1 }) end, "no option version")
  end)
end)
