-- Sagas whose handlers fail, or whose stored rows do not fit the scripts.
local one_event = require "spec.support.one_event"

local SAGA = [[moontide.publisher "out" { to = "stdout:" },
  moontide.aggregate "room" { apply = { Taken = function() end }, commands = { take = function() end } },
  moontide.saga "spec" { id = function(event) return event.key end, starts = { "Put" }, %s }]]
local WAITS = [[on = { Put = function(saga) saga:deadline("late", "1h") end },
  deadlines = { late = function(saga, _, ctx) %s end }]]
local PIVOT = [[steps = { { name = "one", to = "out", command = "take", pivot = true, timeout = "1h",
  succeeds = "Yes", fails = "No" } }, on_end = function(_, outcome, ctx) ctx:emit(outcome, {}) end]]

describe("a saga", function()
  local function run(options) return one_event.run(finally, SAGA:format(options), { limits = { payload = 2000 } }) end

  it("follows the policy that its on_error function returns", function()
    local rig = run [[on = { Put = function() error "broken" end },
      on_error = function(event, failure) return event.key == "A" and failure.class == "error" and "dead_letter" end]]
    assert.same({ "RUNNING", { "1 A DEAD_LETTER" } }, { rig:state "spec", rig:waiting() })
  end)

  it("keeps none of a call's associations if one belongs to another saga", function()
    local rig = run [[on_error = "dead_letter", associations = { box = { value = moontide.by "no", events = {} } },
      on = { Put = function(saga) saga:associate("box", saga.id) saga:associate("box", "shared") end }]]
    rig:append("B", "Put", {})
    rig:run()
    assert.matches("^unique: ", rig:undelivered()[1].reason)
    assert.same({ { saga_id = "A" }, { saga_id = "A" } }, rig:query "SELECT saga_id FROM MOONTIDE_SAGA_ASSOCIATIONS")
  end)

  it("parks an early event once if it reads it again, and not at all after its deletion", function()
    local rig = run [[associations = { box = { value = moontide.by "no", events = { "Sent" } } },
      on = { Put = function() end, Sent = function() end }]]
    rig:append("B", "Sent", { no = 1 })
    rig:run()
    local function read_again()
      rig:query "UPDATE CONSUMER_CHECKPOINTS SET position = 1"
      rig:reopen()
    end
    read_again()
    rig:run()
    assert.same({ "2 association:box=1 DEAD_LETTER_KEY" }, rig:waiting())
    read_again()
    rig.host:delete { all = true }
    rig:run()
    assert.same({}, rig:waiting())
  end)

  it("fails its message if the stored state is not JSON", function()
    local rig = run(WAITS:format "")
    rig:query "UPDATE SAGA_INSTANCES SET state_json = '{'"
    rig:append("A", "Put", {})
    rig:run()
    assert.matches("^decode: .*the stored state", rig:undelivered()[1].reason)
  end)

  it("fails a deadline whose stored payload is not JSON", function()
    local rig = run(WAITS:format 'ctx:emit("Late", {})')
    rig:query "UPDATE SAGA_DEADLINES SET payload_json = '{'"
    rig.host:advance "2h"
    rig:run()
    assert.matches("the stored payload", rig:value "SELECT failure_reason AS value FROM SAGA_DEADLINES")
    assert.same({}, rig.host:emitted())
  end)

  it("cannot lose the handler of a waiting deadline in a reload", function()
    local rig = run(WAITS:format "")
    rig:script("return {" .. SAGA:format "on = { Put = function() end }" .. "}")
    assert.error_matches(function() rig:reload() end, "has 1 waiting deadline called 'late'")
  end)

  it("passes the trace of its event on through a deadline", function()
    local trace = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01"
    local rig = one_event.open(finally, SAGA:format(WAITS:format 'ctx:emit("Late", {})'))
    rig:append("A", "Put", {}, { metadata = { traceparent = trace } })
    rig:run()
    rig.host:advance "2h"
    rig:run()
    assert.equal(trace, rig.host:emitted()[1].metadata.traceparent)
  end)

  it("fails its message if a step's message is too large", function()
    local rig = run [[steps = { { name = "one", to = "out", command = "Go", compensate = false,
      message = function() return { ("x"):rep(2000) } end } }]]
    assert.matches("the message of step 'one'.*limits.payload", rig:undelivered()[1].reason)
    assert.same({}, rig.host:published())
  end)

  it("stays cancelled after a late success of its pivot, and logs an error", function()
    local rig = run(PIVOT)
    rig:append_all { { "A", "No", {} }, { "A", "Yes", {} } }
    rig:run()
    assert.same({ 1, 0 }, { #rig.host:emitted "Cancelled", #rig.host:emitted "Completed" })
    assert.matches("step 'one' of saga 'A' succeeded after the saga was cancelled", rig:log())
  end)

  it("does not run a command locally that it has sent to a publisher", function()
    local rig = run(PIVOT)
    local steps = 'steps = { { name = "one", aggregate = "room", command = "take", pivot = true } }'
    rig:script("return {" .. SAGA:format(steps) .. "}")
    rig:reopen():advance "2h"
    rig:run()
    assert.matches("it was first sent to a publisher", rig:value "SELECT failure_reason AS value FROM SAGA_DEADLINES")
  end)
end)
