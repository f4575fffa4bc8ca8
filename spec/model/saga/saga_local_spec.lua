local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"
local moontide = require "moontide"

local SCRIPT = [[
local function command(event_type)
  return function(state, args)
    assert(not args.crash, "crashed")
    if state.locked then return moontide.reject("locked") end
    return moontide.event(event_type, args)
  end
end
local function nothing() end
local function id(text) return function() return text end end
return {
  moontide.saga "trip" { id = moontide.by "trip", starts = { "Booked" }, retry = { attempts = 2, delay = "1m" },
    steps = {
      { name = "room", aggregate = "spec.thing", command = "take", compensate = { command = "free" },
        message = function(saga, event) saga.state.room = event.payload.room return { n = 2 } end,
        id = function(saga) return saga.state.room end },
      { name = "car", aggregate = "spec.thing", id = id "car", command = "take", compensate = { command = "free" },
        message = function(_, event) return event.payload end },
      { name = "pay", to = "out", command = "Pay", succeeds = "Paid", fails = "Declined", timeout = "1h",
        pivot = true },
      { name = "note", aggregate = "spec.thing", command = "take", retriable = true },
    },
    on_end = function(_, outcome, ctx) ctx:emit(outcome, {}) end },
  moontide.publisher "out" { to = "stdout:" },
  moontide.aggregate "spec.thing" { commands = { take = command "Taken", free = command "Freed" },
    apply = { Taken = nothing, Freed = nothing, Lock = function(state, event) state.locked = event.payload.on end } },
}]]

dialect.each(function(database)
  describe("a saga step on a local aggregate", function()
    local rig

    before_each(function() rig = kit.start(database, SCRIPT) end)
    after_each(function() rig:close() end)

    local function give(event_type, payload)
      payload = payload or {}
      payload.trip, payload.room = "T", "room"
      rig.host:append("trip", "T", { moontide.event(event_type, payload) })
      rig:run()
    end
    local function lock(id, on) rig:append(id, "Lock", { on = on }) end
    local function later()
      rig.host:advance "10m"
      rig:run()
    end
    local function step(index) return rig.host:call("sagas.show", { type = "trip", id = "T" }).steps[index] end
    local function done()
      local list = {}
      for _, event in ipairs(rig.app:events()) do
        if type(event.metadata) == "table" and event.metadata.step then
          list[#list + 1] = event.type .. " " .. event.aggregate_id
        end
      end
      return table.concat(list, ", ")
    end

    it("logs why it is rejected, and takes new arguments from a fresh retry", function()
      lock("T", true)
      give "Booked"
      give "Paid"
      later()
      later()
      assert.matches("step 'note' of saga 'T' was rejected 3 times (locked)", rig:log(), 1, true)
      assert.error_matches(function()
        rig.host:call("sagas.confirm", { type = "trip", id = "T", step = "note", payload = '{"n":1}' })
      end, "has no reply type")
      rig:script((SCRIPT:gsub("retriable = true", '%0, id = id "U", message = function(_, e) return e.payload end')))
      rig:reload()
      rig.host:call("sagas.retry", { type = "trip", id = "T", fresh = true })
      rig:run()
      assert.equal("Taken room, Taken car, Taken U", done())
    end)

    it("runs once, and is retried after the pivot until it is accepted", function()
      lock("T", true)
      give "Booked"
      give "Booked"
      give "Paid"
      later()
      assert.equal("OVERDUE", step(4).state)
      assert.matches("1 command has not succeeded .* step 'note' was rejected %(locked%)", (rig.app:ok "status"))
      lock("T", false)
      later()
      assert.equal("Taken room, Taken car, Taken T", done())
      assert.equal(1, #rig.host:emitted "Completed")
    end)

    it("is not reported as confirmed by an operator", function()
      give "Booked"
      give "Declined"
      assert.equal("Taken room, Taken car, Freed car, Freed room", done())
      assert.is_nil(step(1).operator)
      assert.not_matches("operator", rig:log())
    end)

    it("cancels the saga when it is rejected", function()
      lock("car", true)
      give("Booked")
      assert.equal("Taken room, Freed room", done())
      assert.same({ "COMPENSATED", "FAILED" }, { step(1).state, step(2).state })
      assert.matches("locked", step(2).failure_reason)
      assert.same({ 1, 0 }, { #rig.host:emitted "Cancelled", #rig.host:published() })
    end)

    it("repeats a rejected compensation before it undoes earlier steps", function()
      give "Booked"
      lock("car", true)
      give "Declined"
      later()
      later()
      assert.same({ "SUCCEEDED", "STUCK" }, { step(1).state, step(2).state })
      assert.matches("1 compensation has not succeeded .* step 'car' was rejected %(locked%)", (rig.app:ok "status"))
      lock("car", false)
      later()
      assert.equal("Taken room, Taken car, Freed car, Freed room", done())
      assert.equal(0, rig:value "SELECT count(*) AS value FROM SAGA_DEADLINES")
    end)

    it("names null in the error when its id is null", function()
      rig.host:append("trip", "T", { moontide.event("Booked", { trip = "T", room = moontide.null }) })
      rig:run()
      assert.matches('step "room": id returned null;', rig:undelivered()[1].reason, 1, true)
    end)

    it("leaves no events when a later command raises", function()
      give("Booked", { crash = true })
      assert.equal("", done())
      assert.matches("spec.lua:%d+: crashed", rig:undelivered()[1].reason)
    end)

    if database.name == "sqlite" then
      it("is checked when the scripts load", function()
        for wrong, message in pairs {
          ['command = "tke"'] = 'has no command "tke"',
          ['command = "take", aggregate = "thing"'] = 'no aggregate is called "thing"',
          ['command = "take", timeout = 1'] = "timeout does not apply",
        } do
          rig:script((SCRIPT:gsub('command = "take"', wrong, 1)))
          assert.error_matches(function() rig.host:reload() end, message)
        end
      end)

      it("mixes with publishers in compensations, with replies from a second source", function()
        rig:script((SCRIPT:gsub("steps = %b{}", [[source = { "event-store", "event-capture" }, steps = {
          { name = "a", aggregate = "spec.thing", command = "take",
            compensate = { to = "out", command = "Undo", succeeds = "Undone", timeout = "1h" } },
          { name = "b", to = "out", command = "Pay", succeeds = "Paid", timeout = "1h",
            compensate = { aggregate = "spec.thing", command = "free" } } }]])))
        rig.app:write("spec/trip_spec.lua", [[it("mixes", function()
          local testing, trip = require "moontide.testing", require("handlers.spec")[1]
          local start = require("moontide").event("Booked", {})
          local saga = testing.saga(trip):start(start):advance "1h"
          saga:reply("Undone", {}, { topic = "event-capture" })
          assert.same({ 1, 1 }, { #saga.host:emitted "Undone", #saga:emitted "Cancelled" })
          saga:close()
          testing.walk_failures(trip, { start = start })
        end)]])
        rig.app:ok "test"
      end)

      it("takes part in walk_failures", function()
        rig.app:write("spec/trip_spec.lua", [[it("walks", function()
          assert(#require("moontide.testing").walk_failures(require("handlers.spec")[1],
            { start = require("moontide").event("Booked", { room = "room" }) }) > 5)
        end)]])
        rig.app:ok "test"
      end)
    end
  end)
end)
