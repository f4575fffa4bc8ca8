local one_event = require "spec.support.one_event"

describe("a backlog of delayed jobs", function()
  it("starts with the most urgent job, even if more than a page became due before it", function()
    local rig = one_event.run(finally, [[
      moontide.event_type "Wanted" { store = "typed", fields = { n = moontide.types.integer() } },
      moontide.listener "plan" { start = "beginning", on = { Put = function(_, ctx)
        for n = 1, 1000 do ctx:emit("Wanted", { n = n }, { after = "1h" }) end
        ctx:emit("Wanted", { n = 0 }, { after = "2h", priority = -1 })
      end } },
      moontide.listener "work" { delivery = "deferred",
        on = { Wanted = function(event, ctx) ctx:emit("Worked", event.payload) end } }]])
    rig.host:advance "3h"
    rig:run()
    local worked = rig.host:emitted "Worked"
    assert.same({ 1001, 0 }, { #worked, worked[1].payload.n })
  end)
end)
