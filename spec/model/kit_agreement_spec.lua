-- The testing kit gives the results of a host, and its assertions pass only for what happened.
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"
local match = require "luassert.match"
local moontide = require "moontide"
local testing = require "moontide.testing"

local SCRIPT = [[
return {
  moontide.event_type "Noted" { fields = { at = t.text(), tags = t.list(t.text()) } },
  moontide.aggregate "note" { apply = { Noted = function(state, event) state.at = event.occurred_at end },
    commands = { add = { args = { tags = t.list(t.text()) }, run = function(_, _, ctx)
      return moontide.event("Noted", { at = ctx:now(), tags = {} })
    end } } },
  moontide.saga "noter" { id = moontide.by "id", starts = { "Go" }, restart = true,
    on = { Go = function(saga, _, ctx) assert(ctx:dispatch("note", saga.id, "add", { tags = {} })) end } },
  moontide.event_type "Counted" { tags = { "id" } },
  moontide.decision "count" { args = { tags = t.list(t.text()) },
    query = function(args) return { { tags = { id = "n" .. #args.tags } } } end,
    apply = { Counted = function(state, _, args) state.seen = #args.tags end },
    run = function(state)
      if state.seen then return moontide.reject("seen with " .. state.seen) end
      return moontide.event("Counted", { id = "n0" }, { aggregate_type = "count", aggregate_id = "a" })
    end },
}]]
local NOW = "2027-01-31T12:00:00.000000Z"

describe("the testing kit", function()
  local rig, note, noter

  before_each(function()
    rig = kit.start(dialect.sqlite(), SCRIPT)
    note, noter = unpack(dofile(rig.app:file "handlers/spec.lua"), 2, 3)
  end)
  after_each(function() rig:close() end)

  local function added() return testing.given(note, {}, { now = NOW }):when("add", { tags = {} }) end

  it("takes {} for a declared list, as the host does", function()
    rig.host:command("note", "a", "add", { tags = {} })
    assert.matches('"tags":[]', rig:value "SELECT payload AS value FROM EVENT_STORE", 1, true)
    added():accepts()
  end)

  it("takes {} for a declared list in each function of a decision, as the host does", function()
    local count = dofile(rig.app:file "handlers/spec.lua")[5]
    rig.host:decide("count", { tags = {} })
    assert.equal("seen with 0", rig.host:decide("count", { tags = {} }).reason)
    testing.given(count, { moontide.event("Counted", { id = "n0" }) }):when { tags = {} }:rejects "seen with 0"
  end)

  it("gives a command the time of `now`", function()
    added():emits(moontide.event("Noted", { at = NOW, tags = {} })):leaves { at = NOW }
      :when("add", { tags = {} }, { now = "2028-01-01T01:00:00+01:00" }):leaves { at = "2028-01-01T00:00:00.000000Z" }
  end)

  it("takes matchers, and names the member that differs", function()
    added():emits(moontide.event("Noted", { at = match.is_string(), tags = {} }))
    assert.error_matches(function() added():emits(moontide.event("Noted", { at = match.is_number(), tags = {} })) end,
      "payload.at = a value that matches")
    assert.error_matches(function() added():emits(moontide.event("Noted", { at = NOW, tags = { "x" } })) end,
      'payload.tags[1] = "x", not nothing', nil, true)
  end)

  it("tells an empty list from an empty object, unless a plain table is expected", function()
    local array, object = moontide.array, moontide.object
    local outcome = { outcome = "accepted",
      events = { moontide.event("Listed", { id = "a", list = array(), maps = { object() } }) } }
    for _, id in ipairs { "a", match.is_string() } do
      assert.emitted(outcome, "Listed", { id = id, list = {}, maps = { {} } })
      assert.emitted(outcome, "Listed", { id = id, list = array(), maps = { object() } })
      assert.is_not.emitted(outcome, "Listed", { id = id, list = object(), maps = { {} } })
      assert.error_matches(function() assert.emitted(outcome, "Listed", { id = id, list = {}, maps = { array() } }) end,
        "payload.maps[1] = [], not {}", nil, true)
    end
  end)

  it("refuses an unknown option", function()
    rig.app:write("spec/a_spec.lua", [[local testing = require "moontide.testing"
      local note = require("handlers.spec")[2]
      it("given", function() testing.given(note, {}, { nwo = 1 }) end)
      it("when", function() testing.given(note, {}):when("add", { tags = {} }, { metdata = {} }) end)]])
    local out = rig.app:expect(1, "test").out
    assert.matches("a_spec.lua:3: given: unknown option nwo", out)
    assert.matches("a_spec.lua:4: when: unknown option metdata", out)
  end)

  it("counts as dispatched only the commands of handlers, or of one saga", function()
    rig.host:command("note", "own", "add", { tags = {} }, { metadata = { causation_id = "c" } })
    assert.is_not.dispatched(rig.host, "note", "own")
    local first = testing.saga(noter, { host = rig.host, id = "a" })
    local second = testing.saga(noter, { host = rig.host, id = "b" })
    first:start(moontide.event "Go")
    second:start(moontide.event "Go")
    assert.dispatched(first, "note", "a", "Noted")
    assert.dispatched(rig.host, "note", "b")
    assert.is_not.dispatched(first, "note", "b")
  end)
end)
