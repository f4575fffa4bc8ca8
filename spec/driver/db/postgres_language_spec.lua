-- The host decides the same whatever the language of PostgreSQL's messages is.
local application = require "spec.support.application"
local cluster = require "spec.support.cluster"
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"
local ledger = require "spec.support.ledger"
local process = require "spec.support.process"

-- Each quotes names differently. The values are parts of the message for a missing table.
local LOCALES = { ["de_DE.UTF-8"] = "»gone«", ["fr_FR.UTF-8"] = "« gone »", ["es_ES.UTF-8"] = "«gone»",
  ["ja_JP.UTF-8"] = '"gone"は' }

dialect.only("postgres", function()
  local home, server, app

  local function speak(locale)
    server:value(("ALTER DATABASE postgres SET lc_messages = '%s'"):format(locale))
    assert.matches(LOCALES[locale], app:exec("psql", server.url, "-Xc", "TABLE gone").err, 1, true)
  end

  local function await_rows(host, count)
    process.wait_until(function() return ledger.count(app) == count end, 60, function() return host:err() end)
  end

  lazy_setup(function()
    home = folder.new()
    server = cluster.postgres(home)
    local names = {}
    for name in pairs(LOCALES) do names[#names + 1] = name end
    server:add_locales(names)
  end)
  lazy_teardown(function() home:close() end)
  before_each(function()
    app = application.new {}
    server:value "DROP SCHEMA public CASCADE; CREATE SCHEMA public"
    app.db = dialect.at("postgres", app, server.url)
    app:configure ""
    ledger.add(app)
    speak "de_DE.UTF-8"
  end)
  after_each(function() app:close() end)

  it("prepares a query again after its table got a column", function()
    server:value "CREATE TABLE rates (n int)"
    app:write("handlers/ledger.lua", (ledger.HANDLER:gsub("ctx:execute", 'ctx:query "SELECT * FROM rates"; %0')))
    app:append { {} }
    local host = app:start("run", "--workers", "0")
    await_rows(host, 1)
    server:value "ALTER TABLE rates ADD note text"
    app:append { {} }
    await_rows(host, 2)
  end)

  for locale in pairs(LOCALES) do
    it("finds the name of a missing table in " .. locale, function()
      speak(locale)
      app:append { {} }
      local host = app:start("run", "--workers", "0")
      await_rows(host, 1)
      server:value "DROP TABLE ledger"
      app:append { {} }
      process.wait_until(function() return host:err():find "its table 'ledger' is missing" end, 30,
        function() return host:err() end)
    end)
  end

  it("notices another server behind a pooler", function()
    app:configure 'prepare = false, lease = { duration = "30m", heartbeat = "50s", rebalance = "50s" }'
    app:append { {} }
    local host = app:start("run", "--workers", "0", "--database", server:pooler "transaction")
    await_rows(host, 1)
    -- The pooler keeps the connection only if the host stops between two transactions.
    process.wait_until(function()
      host:signal "STOP"
      if server:value [[SELECT count(*) FROM pg_stat_activity WHERE state <> 'idle' AND pid <> pg_backend_pid()
        AND backend_type = 'client backend']] == "0" then return true end
      host:signal "CONT"
    end, 60, "an idle host")
    server:crash()
    server:start()
    app:append { {} }
    host:signal "CONT"
    await_rows(host, 2)
    assert.matches("the server behind the pooler was restarted or replaced", host:err())
  end)

  it("advises a reader that lacks a privilege", function()
    app:append { {} }
    server:value "CREATE ROLE reader LOGIN; GRANT USAGE ON SCHEMA public TO reader"
    assert.matches("GRANT the role reader access",
      app:moontide("events", "--database", (server.url:gsub("moontide@", "reader@"))).err)
  end)
end)
