local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

dialect.each(function(database)
  describe("a failed command that pcall has caught", function()
    it("keeps its class and its permanence through a later ctx:try", function()
      local rig = kit.start(database, [[return {
        moontide.aggregate "thing" { apply = { Done = function() end },
          commands = { fail = function() error(moontide.permanent "broken") end } },
        moontide.listener "caller" { start = "beginning", on_error = "dead_letter", on = { Asked = function(_, ctx)
          pcall(ctx.dispatch, ctx, "thing", "T", "fail", {})
          ctx:try(function() end)
        end } } }]])
      finally(function() rig:close() end)
      rig:append("A", "Asked", {})
      rig:run()
      assert.matches("^error: .*broken", rig:undelivered()[1].reason)
      assert.same({ "1 A DEAD_LETTER" }, rig:waiting())
    end)
  end)

  describe("a refused statement before a saga's local step", function()
    it("has the class sql", function()
      local rig = kit.start(database, [[return {
        moontide.aggregate "thing" { apply = { Done = function() end },
          commands = { run = function() return moontide.event("Done", {}) end } },
        moontide.saga "order" { id = moontide.by "order", starts = { "Asked" },
          on = { Asked = function(_, _, ctx) ctx:execute "INSERT INTO nowhere VALUES (1)" end },
          steps = { { name = "run", aggregate = "thing", command = "run", compensate = false } } } }]])
      finally(function() rig:close() end)
      rig:append("A", "Asked", { order = "A" })
      rig:run()
      assert.matches("^sql: .*nowhere", rig:undelivered()[1].reason)
    end)
  end)
end)
