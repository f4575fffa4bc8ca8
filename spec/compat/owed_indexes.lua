--- Hosts of 0.6.0 create no owed indexes, so they must not switch a table that has any.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

local OLD = assert(os.getenv "MOONTIDE_FORMER", "run scripts/rolling-upgrade")

dialect.only("postgres", function(database)
  local app

  local function old(...) return app:exec(OLD, "--database", app.db.url, ...) end

  local function indexes() return app.db:value "SELECT count(*) FROM pg_index WHERE indrelid = 'totals'::regclass" end

  before_each(function()
    app = application.new { database = database }
    app:ok("schema", "upgrade")
    app.db:set_counter(20000)
    app:append { { type = "Paid", payload = "{}" } }
    app:write("totals.lua", [[local moontide = require "moontide"
      return moontide.projection "totals" { fields = { cents = moontide.types.integer() },
        on = { Paid = function(state) state.cents = 1 end } }]])
    -- This host creates the table, and ends before it reads an event.
    app:write("open.lua", ([[local host = require("moontide.testing").host { app = ".", database = %q }
      assert(os.rename("totals.lua", "handlers/totals.lua"))
      host:reload()
      host.core:close()]]):format(app.db.url))
    app:ok("lua", "open.lua")
    assert.equal(0, old("run", "--until-idle").code)
    assert.same({ "1", "1" }, { app.db:value "SELECT cents FROM totals", indexes() })
  end)

  after_each(function() app:close() end)

  it("the last release starts no side-by-side rebuild of a table that owes indexes", function()
    assert.matches("moontide_owes_index", old("rebuild", "totals", "--side-by-side").err)
    app:ok("schema", "upgrade")
    assert.equal(0, old("rebuild", "totals", "--side-by-side").code)
  end)

  it("the last release switches and rolls back only after the indexes exist", function()
    app:ok("rebuild", "totals", "--side-by-side")
    assert.not_matches("switched to", old("run", "--until-idle").err)
    app:ok("schema", "upgrade")
    assert.matches("switched to", old("run", "--until-idle").err)
    assert.equal("2", indexes())
    assert.equal(0, old("rebuild", "totals", "--rollback").code)
    assert.matches("switched to", old("run", "--until-idle").err)
    assert.equal("2", indexes())
  end)
end)
