-- A change of a table that another session is reading, as a backup does.
-- Tags: #wide
local application = require "spec.support.application"
local dialect = require "spec.support.dialect"
local outage = require "spec.support.outage"
local proxy = require "spec.support.proxy"

local SCRIPT = [[local m = require "moontide"
return { m.projection "parcels" { on = { Placed = function(s) s.seen = true end } },
  m.projection "orders" { on_change = "rebuild", fields = { %s = m.types.integer() },
    on = { Placed = function(s) s.n, s.total = 1, 5 end } } }]]

local function sent(proxied, pattern)
  local times = 0
  for _, event in ipairs(proxied:trace()) do times = times + ((event.statement or ""):find(pattern) and 1 or 0) end
  return times
end

dialect.servers(function(database)
  local app, held

  local function count(name) return tonumber(app.db:value("SELECT count(*) FROM " .. name)) end

  before_each(function()
    app = application.new { database = database, config = "workers = 1, reload = { watch = false }," }
    app:write("handlers/a.lua", SCRIPT:format "n")
    app:append { { aggregate_id = "O-1", type = "Placed" } }
    app:ok("run", "--until-idle")
    held = app.db:hold "BEGIN; SELECT count(*) FROM orders;"
  end)
  after_each(function() app:close() end)

  it("runs a host whose rename waits, and names the session", function()
    app:write("handlers/a.lua", (SCRIPT:format "n":gsub('"orders" {', '"sales" { renamed_from = "orders",')))
    local host = app:start("run", "--workers", "2")
    app:append { { aggregate_id = "O-2", type = "Placed" } }
    outage.await(host, function() return count "parcels" == 2 end)
    outage.await(host, function()
      return app:moontide("status").out:find "must change its table 'orders', and cannot while session %d+"
    end)
    assert.not_matches("unsubscribe", app:moontide("status").out)
    held.release()
    outage.await(host, function() return host:err():find "continues the work" and count "sales" == 2 end)
    assert.equal(0, count "CONSUMERS WHERE epoch > 0")
  end)

  -- Replaces the backup with reports that overlap, so that one of them outlasts every brief wait.
  local function start_reports()
    local sleep, seconds = "pg_sleep", 0.9
    if database.name == "mysql" then sleep, seconds = "sleep", 2.1 end
    app.db:execute "CREATE TABLE busy (n INTEGER); INSERT INTO busy VALUES (1)"
    for i, session in ipairs { app.db:hold "", app.db:hold "", app.db:hold "" } do
      session.start(("SELECT %s(%s);"):format(sleep, (i - 1) * seconds / 3)
        .. ("BEGIN; SELECT 1 FROM orders; SELECT %s(%s) FROM busy; COMMIT;\n"):format(sleep, seconds):rep(200))
    end
    finally(function() app.db:execute "DELETE FROM busy" end)
    held.release()
  end

  it("changes a table that overlapping reports never leave, beside an unrelated transaction", function()
    app.db:hold(database.name == "postgres" and "BEGIN; SELECT 1 FROM CONSUMERS;"
      or ("USE mysql; BEGIN; SELECT 1 FROM %s.CONSUMERS;"):format(app.db.database))
    start_reports()
    app:write("handlers/a.lua", SCRIPT:format "total")
    local host = app:start "run"
    outage.await(host, function() return host:err():find "rebuilt, epoch" and count "orders" == 1 end)
    assert.equal("5", app.db:value "SELECT total FROM orders")
  end)

  if database.name == "postgres" then
    it("retries the rename of a reload", function()
      local proxied = proxy.start(app, {})
      local host = app:start("run", "--database", proxied.url)
      outage.await(host, function() return host:err():find "running 2" end)
      app:write("handlers/a.lua", (SCRIPT:format "n":gsub('"orders" {', '"sales" { renamed_from = "orders",')))
      host:signal "HUP"
      outage.await(host, function() return host:err():find "deploy again later" end)
      assert.is_true(sent(proxied, "RENAME TO %p?sales") > 1)
    end)
  end

  local function assert_brief_waits(user)
    local proxied = proxy.start(app, {})
    app:write("handlers/a.lua", SCRIPT:format "total")
    local url = user and proxied.url:gsub("://[^/@]*@", "://" .. user .. "@") or proxied.url
    local host = app:start("run", "--database", url)
    outage.await(host, function() return sent(proxied, "ALTER TABLE %p?orders") >= 4 end)
    assert.equal(0, sent(proxied, "ddl_until") + sent(proxied, "@@lock_wait_timeout, lock_wait_timeout = [2-9]"))
    held.release()
    outage.await(host, function() return host:err():find "rebuilt, epoch" end)
  end

  it("keeps its waits brief behind a backup", function() assert_brief_waits() end)

  if database.name == "mysql" then
    it("needs no privilege to see the backup #slow", function()
      local user = ("spec_%s"):format(app.root:match "(%w+)$")
      app.db:execute(("CREATE USER %s; GRANT ALL ON %s.* TO %s"):format(user, app.db.database, user))
      app:on_close(function() app.db:execute("DROP USER " .. user) end)
      assert_brief_waits(user)
    end)
  end

  for _, occasion in ipairs { "start", "reload" } do
    it("lets readers and other consumers work after a " .. occasion .. ", and names the session", function()
      local host = occasion == "reload" and app:start "run"
      if host then outage.await(host, function() return host:err():find "running 2" end) end
      app:write("handlers/a.lua", SCRIPT:format "total")
      if host then app:ok "reload" else host = app:start "run" end
      outage.await(host, function() return host:err():find "its table is in use" end)
      app:append { { aggregate_id = "O-2", type = "Placed" } }
      outage.await(host, function() return count "parcels" == 2 end)
      assert.equal(1, count "orders")
      outage.await(host, function()
        return app:moontide("status").out:find "must change its table 'orders', and cannot while session %d+"
      end)
      assert.not_matches("next start of the host", app:moontide("status").out)
      held.release()
      outage.await(host, function() return host:err():find "rebuilt, epoch" and count "orders" == 2 end)
      assert.equal("10", app.db:value "SELECT sum(total) FROM orders")
    end)
  end
end)
