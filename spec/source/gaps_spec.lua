-- A consumer keeps its open gaps, whatever an operator does to it.
local dialect = require "spec.support.dialect"
local source = require "spec.support.source"

dialect.each(function(database)
  describe("the open gaps of a projection", function()
    local app

    local function retry()
      app:moontide("run", "--until-idle")
      assert.matches("^2 late", app:letters()[1])
      app:ok("dead-letters", "retry", "--all")
      app:drain()
    end

    before_each(function()
      app = source.new(database, { host = database, rule = 'settle = "50ms"' })
      app:add { { "A", 1 }, { "A", 3, at = 3 } }
      app:drain()
    end)

    after_each(function() app:close() end)

    it("follow it to a new name", function()
      app:declare(app.fields .. app.rule, (source.SEEN:gsub('"seen"', '"renamed"'):format 'renamed_from = "seen",'))
      app:drain()
      app:add { { "A", 2, at = 2 } }
      retry()
      assert.same({ A = "1 3 2" }, app:seen "renamed")
    end)

    it("keep a late row out of a key's rebuild, until it is a dead letter", function()
      app:add { { "A", 2, at = 2 } }
      app:ok("rebuild", "seen", "--key", "A")
      assert.same({ A = "1 3" }, app:seen())
      app:moontide("run", "--until-idle")
      assert.matches("^2 late", app:letters()[1])
      app:ok("rebuild", "seen", "--key", "A")
      app:drain()
      assert.same({ { A = "1 2 3" }, {} }, { app:seen(), app:letters() })
    end)

    it("stay with each version through a switch and a rollback #slow", function()
      app:ok("rebuild", "seen", "--side-by-side")
      app:drain()
      app:add { { "A", 2, at = 2 } }
      retry()
      app:ok("rebuild", "seen", "--rollback")
      retry()
      app:drain()
      assert.same({ A = "1 3 2" }, app:seen())
    end)

    it("are deleted with the previous version #slow", function()
      app:ok("rebuild", "seen", "--side-by-side")
      app:drain()
      assert.equal(2, app:count "MOONTIDE_SOURCE_GAPS")
      app:ok("rebuild", "seen", "--finish")
      assert.equal(1, app:count "MOONTIDE_SOURCE_GAPS")
    end)
  end)
end)
