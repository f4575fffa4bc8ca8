-- The retry of a message whose key function had failed.
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"
local one_event = require "spec.support.one_event"

local SCRIPT = [[moontide.projection "spec" { retry = { attempts = 2, delay = "1h", max_delay = "1h" }, %s
  key = function(event) return %s end,
  on = { Put = function(state, event)
    if event.payload.bad then error(moontide.permanent "bad") end
    state.total = (state.total or 0) + 1
  end } }]]
local STRICT = '(assert(event.payload.key, "no key"))'

describe("a message without a key", function()
  it("is skipped after its last attempt, which frees the partitions", function()
    local rig = one_event.run(finally, SCRIPT:format('on_error = "skip",', STRICT))
    rig:append("A", "Put", { key = "K" })
    rig:run()
    assert.same({}, rig:totals "spec")
    rig.host:advance "2h"
    rig:run()
    assert.same({ { K = 1 }, {} }, { rig:totals "spec", rig:waiting() })
  end)
end)

dialect.each(function(database)
  it("a message without a key waits behind a dead letter of the key that its retry finds", function()
    local policy = 'on_error = "dead_letter_key",'
    local rig = kit.start(database, "return " .. SCRIPT:format(policy, STRICT))
    finally(function() rig:close() end)
    rig:append_all { { "A", "Put", { key = "K", bad = true } }, { "A", "Put", {} } }
    rig:run()
    rig:script("return " .. SCRIPT:format(policy, '"K"'))
    rig:accept()
    rig:reopen():advance "2h"
    rig:run()
    assert.same({ "1 K DEAD_LETTER_KEY", "2 K DEAD_LETTER_KEY" }, rig:waiting())
    rig.host:delete { position = 1 }
    rig:run()
    assert.same({ { K = 1 }, {} }, { rig:totals "spec", rig:waiting() })
  end)
end)
