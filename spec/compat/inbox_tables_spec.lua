-- A version 1 database needs the inbox tables only once an inbox is declared.
local dialect = require "spec.support.dialect"
local scenario = require "spec.compat.scenario"

dialect.each(function(database)
  if database.oracle then return end -- version 1 did not run on MySQL
  it("a version 1 database with schema.create = false needs an upgrade only for an inbox", function()
    local app = scenario.restore(database, 1)
    finally(function() app:close() end)
    app:write("moontide.conf.lua", (app:read "moontide.conf.lua":gsub("return {",
      '%0 secrets = { hook = "whsec_' .. ("A"):rep(32) .. '" },', 1)))
    app.db:execute "INSERT INTO seen VALUES ('fixed', 1)" -- lets the fixture's halted projection continue

    app:expect(75, "run", "--until-idle") -- the fixture has a retry that is not due
    assert.same({}, app:json "inbox".dead_letters)

    app:write("handlers/hook.lua", 'return require("moontide").inbox "hook" { from = "http:", secret = "hook" }')
    assert.matches('inbox "hook".*moontide_inbox.*schema upgrade', app:fails(78, "run", "--until-idle"):lower())
    assert.matches("hook +http:", app:moontide "status".out)

    app:ok("schema", "upgrade")
    app:expect(75, "run", "--until-idle")
    assert.equal(0, app:count "MOONTIDE_INBOX")
  end)
end)
