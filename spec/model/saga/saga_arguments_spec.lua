-- The arguments of the saga object's methods, and the results of a saga's other functions.
local one_event = require "spec.support.one_event"

local SAGA = [[moontide.publisher "out" { to = "stdout:" },
  moontide.saga "spec" { id = function(event) return event.key end, starts = { "Put" }, %s }]]
local PLAIN = [[deadlines = { Ask = function(_, _, ctx) ctx:emit("Late", {}) end },
  associations = { parcel = { value = function(event) return event.payload.no end, events = { "Sent" } } },
  on = { Sent = function(_, _, ctx) ctx:emit("Seen", {}) end, Put = function(saga, event, ctx) %s end }]]
local STEP = 'steps = { { name = "one", to = "out", command = "Go", compensate = false, %s } }, %s'

describe("a saga", function()
  local function run(options, others)
    return one_event.run(finally, (others or "") .. SAGA:format(options),
      { limits = { payload = 2000 }, now = "2030-01-01T00:00:00Z" })
  end

  local function assert_undone(rig)
    assert.same({ {}, {} }, { rig:query "SELECT id FROM SAGA_INSTANCES", rig.host:published() })
  end

  for _, case in ipairs {
    { "saga.complete()", "call it with a colon: saga:complete(...)" },
    { "saga:deadline(5)", "saga:deadline takes the deadline's name first, not a number" },
    { 'saga:deadline("Ask", -1)', "a deadline must be 0 seconds to ten years ahead" },
    { 'saga:deadline("Ask", 1, { ("x"):rep(2000) })', "the payload has 2004 bytes; limits.payload allows 2000" },
    { 'saga:associate("box", 1)', 'no association is called "box"' },
    { 'saga:associate("parcel", ("x"):rep(201))', "saga:associate: the value is invalid (too long)" },
    { 'saga:dissociate("parcel", {})', "saga:dissociate: the value is invalid" },
    { 'saga:request("out", "Ask", {})', "saga:request takes a publisher, a type, a payload and options" },
    { 'saga:request("none", "Ask", {}, { timeout = 1 })', 'no publisher is called "none"' },
    { 'saga:request("out", "Ask", {}, { timeout = "soon" })', "timeout must be a positive duration" },
    { 'saga:request("out", "Ask", {}, { timeout = 0 })', "timeout must be a positive duration" },
    { 'saga:request("out", "Ask", {}, { timeout = 1, to = "x" })', "saga:request: unknown option" },
    { [[saga:request("out", "Ask", {}, { timeout = 1, reply_to = "\255" })]], "reply_to is not valid UTF-8" },
    { 'saga:request("out", "Ask", { f = print }, { timeout = 1 })', "saga:request: payload.f" },
    { 'saga:request("out", "Ask", { ("x"):rep(2000) }, { timeout = 1 })', "limits.payload" },
    { 'saga:request("out", "Other", {}, { timeout = 1 })', 'the timeout has no handler; add deadlines["Other"]' },
    { 'saga:complete() saga:request("out", "Ask", {}, { timeout = 1 })', "the saga is complete" },
  } do
    it("fails without effects on " .. case[1], function()
      local rig = run(PLAIN:format(case[1]))
      one_event.failed(rig, case[2])
      assert_undone(rig)
    end)
  end

  for _, case in ipairs {
    { "message = function() return 5 end", "", "5 (a number)" },
    { "message = function() return { f = print } end", "", "message: payload.f" },
    { 'message = function() error("no place", 0) end', "", "no place" },
    { "", 'on_end = function() error("no place", 0) end', "no place" },
    { "", "on = { Put = function(saga) saga:complete() end }", "this saga has steps, and ends when they finish" },
    { "", "initial = function() return 5 end", "5 (a number)" },
  } do
    it("with steps fails without effects on " .. case[1] .. case[2], function()
      local rig = run(STEP:format(case[1], case[2]))
      one_event.failed(rig, case[3])
      assert_undone(rig)
    end)
  end

  it("takes a request's timeout in seconds", function()
    local rig = run(PLAIN:format 'saga:request("out", "Ask", {}, { timeout = 90 })')
    for _, step in ipairs { { 89, 0 }, { 2, 1 } } do
      rig.host:advance(step[1])
      rig:run()
      assert.equal(step[2], #rig.host:emitted "Late")
    end
  end)

  it("may clear and replace its state, and has no history without steps", function()
    local rig = run(PLAIN:format "saga.state = nil saga.state = { was = type(saga.state) .. type(saga.history) }")
    assert.equal('{"was":"nilnil"}', rig:value "SELECT state_json AS value FROM SAGA_INSTANCES")
  end)

  it("skips an event without a value for its association, and fails on an invalid value", function()
    local rig = run(PLAIN:format "")
    rig:append("A", "Sent", {})
    rig:run()
    assert.same({ {}, {} }, { rig:undelivered(), rig.host:emitted() })
    rig:append("A", "Sent", { no = true })
    rig:run()
    one_event.failed(rig, "the result of associations.parcel.value is invalid")
  end)

  it("fails if the parts of an event give different values for an association", function()
    local rig = run(PLAIN:format "", [[moontide.event_type "Both" { revision = 1, into = { "Sent" },
      upcast = { [0] = function()
        return moontide.split { moontide.event("Sent", { no = 1 }), moontide.event("Sent", { no = 2 }) }
      end } },]])
    rig:append("A", "Both", {}, { revision = 0 })
    rig:run()
    one_event.failed(rig, "the parts of this split event name different sagas")
  end)
end)
