-- The first `closes` excludes older programs for good, so the plan must report it.
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

dialect.each(function(database)
  it("the plan reports the schema version only for the first `closes`", function()
    local app = application.new { database = database }
    finally(function() app:close() end)
    local function plan(name, closes)
      app:write("handlers/" .. name .. ".lua", ([[return require("moontide").aggregate %q { closes = %s,
        commands = { touch = function() end }, apply = { Touched = function() end } }]]):format(name, closes))
      return app:ok "plan"
    end
    local function version() return app.db:value "SELECT version FROM MOONTIDE_SCHEMA" end
    app:ok("schema", "upgrade")
    assert.not_matches("schema%-version", plan("cart", false))
    assert.matches("schema%-version %(warn%).*'cart'.*version to 2.*before 0.4.0", plan("cart", true))
    assert.equal("1", version())
    app:ok("run", "--until-idle")
    assert.equal("2", version())
    assert.not_matches("schema%-version", plan("order", true))
  end)
end)
