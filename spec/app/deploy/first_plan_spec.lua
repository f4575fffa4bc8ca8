local application = require "spec.support.application"
local dialect = require "spec.support.dialect"

dialect.each(function(database)
  it("plans the first start on an empty database, unless schema.create is off", function()
    local app = application.new { database = database }
    finally(function() app:close() end)
    app:write("handlers/c.lua", 'return require("moontide").projection "c" { on = { Added = function() end } }')
    app.db:execute "CREATE TABLE unrelated (n INT)"
    assert.equal("not-checked", app:json "plan".changes[1].change)
    assert.equal(1, #app.db:tables())
    app:configure "schema = { create = false }"
    assert.matches("has no Moontide tables", app:fails(3, "plan"))
  end)
end)
