-- The history of loaded scripts.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"

dialect.each(function(database)
  it("a host keeps the latest 50 script versions of its machine", function()
    local app = application.new { database = database, config = "workers = 1, reload = { watch = false }" }
    finally(function() app:close() end)
    app:write("handlers/a.lua", 'return require("moontide").event_type "A" {}')
    local host = await.running(app, "run")
    await.value(host, app.db, "SELECT count(*) FROM SCRIPT_VERSIONS", "1")
    local name, rows = app.db:value "SELECT host_name FROM SCRIPT_VERSIONS", {}
    for i = 0, 59 do
      local id = ("00000000-0000-7000-8000-%012d"):format(i)
      local at = (database.name == "mysql" and "2020-01-01 00:00:%02d" or "2020-01-01T00:00:%02d.000000Z"):format(i)
      rows[i + 1] = ("('%s', '%s', '%s', '%02d', 'REFUSED', '%s', '')"):format(id, id, i > 0 and name or "-", i, at)
    end
    app.db:execute("INSERT INTO SCRIPT_VERSIONS (id, host_id, host_name, version, outcome, loaded_at, changes) VALUES "
      .. table.concat(rows, ", "))
    app:write("handlers/a.lua", 'return require("moontide").event_type "B" {}')
    app:ok "reload"
    await.value(host, app.db, "SELECT count(*) FROM SCRIPT_VERSIONS WHERE outcome = 'LIVE'", "2")
    assert.equal("48|12", app.db:value
      "SELECT count(*), min(version) FROM SCRIPT_VERSIONS WHERE outcome = 'REFUSED' AND host_name <> '-'")
    assert.equal("00", app.db:value "SELECT version FROM SCRIPT_VERSIONS WHERE host_name = '-'")
  end)
end)
