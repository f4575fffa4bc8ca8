-- The results of the functions of aggregates and decisions.
local moontide = require "moontide"
local one_event = require "spec.support.one_event"

local ID = "0192f0c1-0000-7000-8000-000000000001"

local function refuses(text, ...)
  local good, problem = pcall(...)
  assert.is_false(good)
  assert.matches(text, tostring(problem), 1, true)
end

describe("a command", function()
  local function open(result, apply)
    local rig = one_event.open(finally, ([[moontide.aggregate "spec.thing" { snapshot = { every = 1 },
      apply = { Put = function(state, event) %s end },
      commands = { go = function(state) return %s end } }]]):format(apply or "", result))
    rig:append("A", "Put", {})
    return rig, function(options) return rig.host:command("spec.thing", "A", "go", {}, options) end
  end

  for _, case in ipairs {
    { "{ 5 }", "returned a value that is not an event" },
    { '{ moontide.event "Put", also = 1 }', "returned a table that is not a list of events" },
    { 'moontide.event("Put", { f = print })', "payload.f: a function cannot be written as JSON" },
    { '{ type = "Put", aggregate_id = ("x"):rep(256) }', "event 1 that command 'go' returned" },
    { 'moontide.event "Put"', "5 (a number)", "return 5" },
  } do
    it("appends nothing after: " .. case[2], function()
      local rig, go = open(case[1], case[3])
      refuses(case[2], go)
      assert.equal(1, rig.app:count())
    end)
  end

  it("sees the new state that apply returns, and keeps the id of its event", function()
    local _, go = open(('moontide.event("Put", state, { id = %q })'):format(ID), "return { n = 7 }")
    local event = go().events[1]
    assert.same({ ID, { n = 7 } }, { event.id, event.payload })
  end)

  it("runs without a snapshot if its state is not JSON", function()
    local rig, go = open('moontide.event "Put"', "state.f = print")
    assert.same({ "accepted", 0 }, { go().outcome, rig.app:count "AGGREGATE_SNAPSHOTS" })
  end)

  it("does not run again if an event of its stored outcome was deleted", function()
    local rig, go = open 'moontide.event "Put"'
    go { id = ID }
    rig:query "DELETE FROM EVENT_STORE"
    refuses("an event of a completed command is missing", go, { id = ID })
    assert.equal(0, rig.app:count())
  end)
end)

describe("a decision", function()
  local function open(apply)
    local rig = one_event.open(finally, ([[moontide.event_type "Put" { tags = { "n" } },
      moontide.aggregate "other" { apply = { Put = function() end }, commands = { go = function() end } },
      moontide.listener "asks" { start = "beginning",
        on = { Ask = function(_, ctx) ctx:emit("Answer", { (select(2, ctx:dispatch("count", {}))) }) end } },
      moontide.decision "count" { query = function() return { tags = { n = 1 } } end,
        apply = { Put = function(state) state.seen = (state.seen or 0) + 1 %s end },
        run = function(state) return moontide.reject("seen " .. (state.seen or 0)) end }]]):format(apply or ""))
    return rig, function(options) return rig.host:decide("count", {}, options) end
  end

  it("names the event that it cannot apply, even after a long error", function()
    local rig, decide = open 'error(("x"):rep(1000))'
    rig:append("A", "Put", { n = 1 })
    refuses("x...; at position 1: Put, revision 0", decide)
  end)

  it("keeps its command id from other commands", function()
    local rig, decide = open()
    decide { id = ID }
    refuses("was used for the decision 'count'", rig.host.command, rig.host, "other", "A", "go", {}, { id = ID })
  end)

  it("makes a listener wait without using an attempt while many new events are indexed", function()
    local rig, events = open(), { { "A", "Ask", {} } }
    rig:run()
    for i = 1, 9000 do events[i + 1] = { "A", "Put", { n = i % 9000 + 1 } } end
    rig:append_all(events)
    rig:run()
    assert.retried(rig.host, "asks", { failures = 0, error = "are still being indexed" })
    rig.host:call "tags.index"
    rig.host:advance "1h"
    rig:run()
    assert.same({ "seen 1" }, rig.host:emitted()[1].payload)
  end)

  it("is refused if the key of the tags was deleted", function()
    local rig, decide = open()
    rig:query "DELETE FROM MOONTIDE_TAG_RULES WHERE event_type <> 'Put'"
    refuses("has lost the key of its digests", decide)
  end)

  it("finds no tag in a payload that is not an object", function()
    local rig, decide = open()
    rig.host:append("other", "A", { moontide.event("Put", 1), moontide.event("Put", { n = 1 }) })
    assert.equal("seen 1", decide().reason)
  end)

  it("is refused while an event has a revision that the scripts do not know", function()
    local rig, decide = open()
    rig:append("A", "Put", { n = 1 })
    rig:query "UPDATE EVENT_STORE SET event_revision = 1"
    refuses("the tags of the event at position 1 are unknown", decide)
  end)
end)
