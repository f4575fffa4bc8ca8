-- A source purges its old rows, so the read models of those rows are the only copy.
local dialect = require "spec.support.dialect"
local source = require "spec.support.source"

dialect.each(function(database)
  describe('a forced rebuild with on_missing_history = "continue"', function()
    local app

    before_each(function()
      app = source.new(dialect.sqlite(),
        { host = database, others = source.SEEN:format 'on_missing_history = "continue",' })
      app:add { { "A", 1 }, { "B", 2 }, { "C", 3 } }
      app:drain()
    end)
    after_each(function() app:close() end)

    local function rebuilt()
      app:ok("rebuild", "seen", "--force")
      app:drain()
      return app:seen()
    end

    for _, purged in ipairs { 2, 3 } do
      it(("keeps the read models after a purge of %d of 3 rows"):format(purged), function()
        app.shop:execute("DELETE FROM events WHERE seq <= " .. purged)
        for _ = 1, 2 do assert.same({ A = "1", B = "2", C = "3" }, rebuilt()) end
      end)
    end

    it("deletes them once the option is removed", function()
      app.shop:execute "DELETE FROM events WHERE seq = 1"
      assert.equal("1", rebuilt().A)
      app:declare(app.fields, source.SEEN:format "")
      assert.same({ B = "2", C = "3" }, rebuilt())
    end)
  end)
end)
