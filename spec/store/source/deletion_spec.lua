-- Another program deletes streams, including the one with the oldest row.
local dialect = require "spec.support.dialect"
local source = require "spec.support.source"

dialect.each(function(database)
  describe("a source whose oldest stream was deleted", function()
    local app

    local function start(options)
      app = source.new(dialect.sqlite(), { host = database, others = source.SEEN:format(options or "") })
      app:add { { "A", 1 }, { "B", 2 }, { "C", 3 }, { "D", 4 } }
      app:drain()
      app.shop:execute "DELETE FROM events WHERE stream IN ('A', 'C')"
    end

    local function exits(...)
      return app:moontide(...).code
    end

    local function incomplete()
      return tonumber(app.db:query("SELECT count(incomplete_through) AS n FROM CONSUMER_CHECKPOINTS")[1].n) > 0
    end

    after_each(function() app:close() end)

    it("is reflected by a forced rebuild, after which the other tools work until the next deletion", function()
      start()
      assert.matches("%-%-force.*deletes the read models", app:moontide("rebuild", "seen").err)
      assert.same({ 3, 3, 3 },
        { exits("diff", "seen"), exits("rebuild", "seen", "--key", "C"), exits("rebuild", "seen", "--side-by-side") })
      app:ok("rebuild", "seen", "--force")
      app:drain()
      assert.same({ B = "2", D = "4" }, app:seen())
      assert.is_false(incomplete())
      app:ok("diff", "seen")
      app.shop:execute "DELETE FROM events WHERE stream = 'D'"
      app:add { { "B", 5 } }
      app:ok("rebuild", "seen", "--key", "D")
      for _, how in ipairs { "--side-by-side", "--restart" } do
        app:ok("rebuild", "seen", how)
        app:drain()
        assert.same({ B = "2 5" }, app:seen())
        assert.is_false(incomplete())
      end
      app.shop:execute "DELETE FROM events WHERE seq = 2"
      assert.same({ 3, 3 }, { exits("rebuild", "seen"), exits("diff", "seen") })
    end)

    it("stays accepted through a rename, but not after an unsubscribe", function()
      start()
      app:ok("rebuild", "seen", "--force")
      app:drain()
      app:declare(app.fields, source.SEEN:format 'renamed_from = "seen",':gsub('"seen" {', '"known" {'))
      app:drain()
      app:ok("diff", "known")
      app:ok("unsubscribe", "known", "--force")
      assert.equal(3, exits("diff", "known"))
    end)

    it("keeps the read models in a rebuild while the projection expects missing history", function()
      start 'on_missing_history = "continue",'
      app:ok("rebuild", "seen")
      app:drain()
      assert.same({ A = "1", B = "2", C = "3", D = "4" }, app:seen())
      assert.is_true(incomplete())
      app:declare(app.fields, source.SEEN:format "")
      app:ok("rebuild", "seen", "--force")
      app:drain()
      assert.same({ B = "2", D = "4" }, app:seen())
      assert.is_false(incomplete())
    end)
  end)
end)
