-- A command that must wait has not failed, so ctx:try must not let its handler continue without it.
local moontide = require "moontide"
local one_event = require "spec.support.one_event"

local SCRIPT = [[moontide.event_type "Put" { tags = { "n" } },
  moontide.aggregate "box" { apply = { Put = function() end }, commands = { go = function() end } },
  moontide.decision "count" { query = function() return { tags = { n = 1 } } end,
    apply = { Put = function() end }, run = function() end },
  moontide.listener "asks" { start = "beginning", on = { Ask = function(_, ctx)
    ctx:emit("Answer", { ran = ctx:try(function() ctx:dispatch(%s, {}) end) })
  end } }]]

describe("ctx:try", function()
  it("lets a decision wait for the tag index", function()
    local rig, events = one_event.open(finally, SCRIPT:format '"count"'), { { "A", "Ask", {} } }
    rig:run()
    for i = 1, 9000 do events[i + 1] = { "A", "Put", { n = i } } end
    rig:append_all(events)
    rig:run()
    rig.host:call "tags.index"
    rig.host:advance "1h"
    rig:run()
    assert.same({ ran = true }, rig.host:emitted()[1].payload)
  end)

  it("lets a command wait for scripts that know a newer revision", function()
    local rig = one_event.open(finally, SCRIPT:format '"box", "B", "go"')
    rig.host:append("box", "B", { moontide.event("Put", { n = 1 }) })
    rig:query "UPDATE EVENT_STORE SET event_revision = 7"
    rig:append("A", "Ask", {})
    rig:run()
    assert.retried(rig.host, "asks", { failures = 0, error = "newer revision" })
    assert.same({}, rig.host:emitted())
  end)
end)
