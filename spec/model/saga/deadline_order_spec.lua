local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local SCRIPT = [[
local function fire(saga, deadline, ctx)
  if deadline.payload.fails and ctx.attempt == 1 then error "not yet" end
  ctx:emit(deadline.name, {}, { key = saga.id })
end
return moontide.saga "order" { id = moontide.by "order", starts = { "Placed" }, on_error = "dead_letter_key",
  retry = { attempts = 2, delay = "1h", max_delay = "1h", jitter = 0 },
  on = {
    Placed = function(saga, event)
      saga:deadline("second", "20m", {})
      saga:deadline("first", "10m", event.payload)
    end,
    Broken = function() error(moontide.permanent "broken") end,
  },
  deadlines = { first = fire, second = fire } }]]

dialect.each(function(database)
  describe("the deadlines of one saga fire in order of due time", function()
    local rig

    local function fired_after(duration)
      rig.host:advance(duration)
      rig:run()
      local names = {}
      for i, event in ipairs(rig.host:emitted()) do names[i] = event.type end
      return table.concat(names, " ")
    end

    before_each(function() rig = kit.start(database, SCRIPT) end)
    after_each(function() rig:close() end)

    it("once the message that postponed them is deleted", function()
      rig:append_all { { "A", "Placed", { order = "A" } }, { "A", "Broken", { order = "A" } } }
      rig:run()
      assert.equal("", fired_after "30m")
      rig.app:ok("dead-letters", "delete", "2", "--consumer", "order")
      assert.equal("first second", fired_after "1h")
    end)

    it("when one of them is a due retry", function()
      rig:append("A", "Placed", { order = "A", fails = true })
      rig:run()
      assert.equal("", fired_after "11m")
      assert.equal("first second", fired_after "2h")
    end)
  end)
end)
