-- A host that cannot reconnect logs the server's reason.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local outage = require "spec.support.outage"

dialect.servers(function(database)
  it("a host logs that the server refuses its password, without the password #slow", function()
    local app = application.new { handlers = { ["a.lua"] = [[
      return require("moontide").projection "sums" { on = { Put = function() end } }]] } }
    finally(function() app:close() end)
    local postgres = database.name == "postgres"
    local server = outage.server(app, postgres and "postgres" or "mysql", "workers = 2,")
    local function set_password(password)
      if postgres then return server:value(("ALTER ROLE rotated PASSWORD '%s'"):format(password)) end
      server:execute(("ALTER USER rotated@'%%' IDENTIFIED BY '%s'"):format(password))
    end
    if postgres then
      server:value "CREATE ROLE rotated LOGIN SUPERUSER"
      app:exec("sed", "-i", "1i host all rotated 127.0.0.1/32 scram-sha-256", server.path .. "/data/pg_hba.conf")
    else
      server:execute "CREATE USER rotated@'%'; GRANT ALL ON *.* TO rotated@'%'"
    end
    set_password "first-secret"
    server:stop(postgres and "INT" or "TERM")
    server:start()
    local host = await.running(app, "run", "--database", (server.url:gsub("://[^/@]*@", "://rotated:first-secret@")))

    set_password "second-secret"
    server:stop(postgres and "INT" or "TERM")
    server:start()
    await.logged(host, postgres and "password authentication failed" or "Access denied")
    set_password "first-secret"
    await.logged(host, "the database is available again")
    assert.not_matches("-secret", host:err(), 1, true)
    assert.is_true(await.lines(host, "the outage continues") <= 3)
  end)
end)
