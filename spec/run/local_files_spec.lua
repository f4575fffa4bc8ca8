-- Which changes of a host's files it deploys by itself: a switched link, but no edit in place.
-- Tags: #wide
local application = require "spec.support.application"
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"

local WAITS = "wait for `moontide reload`"
local DEPLOYMENTS = "SELECT count(*) FROM MOONTIDE_RELEASES"
-- The number of live workers for which the condition holds.
local WORKERS = "SELECT count(*) FROM MOONTIDE_WORKERS w JOIN PARTITION_INSTANCES i \z
  ON i.instance_id = w.instance_id WHERE %s"
local BILLS = [[local prices = require "lib.prices"
return require("moontide").listener "bills" { start = "beginning", on = { Placed = function(event, ctx)
  ctx:execute("INSERT INTO bills VALUES (?, ?)", event.position, prices.fee * %d) end } }]]

dialect.each(function(database)
  local workers = database.one_writer and 1 or 2

  describe("a host's files", function()
    local app, host

    before_each(function()
      app = application.new { database = database }
      app.db:execute "CREATE TABLE bills (n BIGINT, cents BIGINT)"
      app:write("writer/moontide.conf.lua", app:read "moontide.conf.lua")
    end)

    after_each(function() app:close() end)

    local function shell(line)
      local result = app:shell(line)
      assert.equal(0, result.code, result.err)
    end

    local function prices(folder, fee) app:write(folder .. "/lib/prices.lua", ("return { fee = %d }"):format(fee)) end

    local function bills(folder, factor) app:write(folder .. "/bills.lua", BILLS:format(factor)) end

    local function link(folder) shell(("ln -s %s next && mv -T next handlers"):format(folder)) end

    local function release(folder, fee)
      prices(folder, fee)
      bills(folder, 1)
      link(folder)
    end

    local function start(...) host = await.running(app, "run", "--workers", tostring(workers), ...) end

    local function start_in_link(...)
      shell "rmdir handlers"
      release("r1", 1)
      start(...)
    end

    local function all_workers(condition) await.value(host, app.db, WORKERS:format(condition), workers) end

    -- Places an order, and returns its bill.
    local function bill()
      local count = app:count "bills"
      app:append({ { type = "Placed", aggregate_id = "O-" .. count } }, "--config", "writer/moontide.conf.lua")
      await.value(host, app.db, "SELECT count(*) FROM bills", count + 1)
      return tonumber(app.db:value "SELECT cents FROM bills ORDER BY n DESC LIMIT 1")
    end

    it("wait for a reload while a release is half copied, also in a replaced worker", function()
      prices("handlers", 5)
      bills("handlers", 100)
      start()
      prices("handlers", 600)
      await.logged(host, WAITS)
      all_workers "w.edited"
      assert.equal(500, bill())
      for _ = 1, workers do await.replace_worker(host, app.db, "TERM") end
      all_workers "w.edited"
      assert.equal(500, bill())
      assert.matches(WAITS, app:moontide("status").out, 1, true)
      bills("handlers", 1)
      assert.matches("is live: handlers/bills.lua changed, handlers/lib/prices.lua changed", app:ok "reload", 1, true)
      assert.equal(600, bill())
      all_workers "NOT w.edited"
      assert.equal(1, await.lines(host, WAITS))
    end)

    it("are not refused while a copy lacks a file, and wait no longer after an undo", function()
      prices("handlers", 5)
      bills("handlers", 1)
      start()
      shell "rm handlers/lib/prices.lua"
      all_workers "w.edited AND w.refusal IS NULL"
      prices("handlers", 5)
      all_workers "NOT w.edited"
      assert.equal("1", app.db:value(DEPLOYMENTS))
    end)

    it("are deployed as at a start when a link switches them, and the switch is logged once", function()
      start_in_link()
      release("r2", 2)
      await.reloads(host, app.db, 1)
      assert.equal(2, bill())
      link "r1"
      await.reloads(host, app.db, 2)
      assert.equal(1, bill())
      assert.equal("3", app.db:value(DEPLOYMENTS .. " WHERE upper(origin) = 'START'"))
      assert.same({ 2, 0 }, { await.lines(host, "switched to release"), await.lines(host, WAITS) })
    end)

    it("wait if they were edited behind a link, or in a release that did not load", function()
      start_in_link()
      prices("r1", 2)
      all_workers "w.edited"
      bills("r2", 1)
      link "r2"
      all_workers "w.refusal LIKE '%lib.prices%'"
      prices("r2", 3)
      all_workers "w.edited"
      assert.equal(1, bill())
    end)

    it("wait if a link has switched only some of them", function()
      shell "rmdir handlers"
      prices(".", 1)
      bills("r1", 1)
      link "r1"
      start()
      prices(".", 2)
      all_workers "w.edited"
      app:write("r2/bills.lua", "return {")
      link "r2"
      all_workers "w.refusal IS NOT NULL"
      bills("r3", 10)
      link "r3"
      all_workers "w.edited"
      assert.equal(1, bill())
    end)

    it("are deployed through a link outside the application's folder", function()
      app:write("etc/moontide.conf.lua", (app:read "moontide.conf.lua":gsub("return {", '%0 scripts = "../handlers",')))
      start_in_link { cwd = app:file "etc" }
      release("r2", 2)
      await.reloads(host, app.db, 1)
      assert.equal(2, bill())
    end)

    it("arrive with their link even if the reload that follows is refused", function()
      app:configure 'reload = { settle = "1h" }'
      start_in_link()
      app:write("other/moontide.conf.lua", app:read "moontide.conf.lua")
      release("r2", 2)
      app:ok "reload"
      shell "cp -r r2 other/handlers"
      local other = await.running(app, "run", "--workers", "1", { cwd = app:file "other" })
      link "r1"
      assert.matches("reload --accept", app:fails(3, "reload"), 1, true)
      other:signal "TERM"
      await.reloads(host, app.db, 2)
      assert.equal(1, bill())
    end)

    it("are left alone with reload.watch = false, even after a link", function()
      app:configure "reload = { watch = false }"
      start_in_link()
      release("r2", 2)
      await.replace_worker(host, app.db, "TERM")
      assert.equal(1, bill())
      app:ok "reload"
      assert.equal(2, bill())
    end)

    it("are deployed at each save with --watch, whatever the setting is", function()
      app:configure "reload = { watch = false }"
      start_in_link "--watch"
      prices("r1", 2)
      await.reloads(host, app.db, 1)
      assert.equal(2, bill())
      assert.matches("--watch needs worker processes", app:fails(64, "run", "--watch", "--until-idle"), 1, true)
    end)

    it("are not deployed again by a replaced worker after another host's reload", function()
      start_in_link()
      app:write("other/moontide.conf.lua", app:read "moontide.conf.lua")
      prices("other/handlers", 1)
      bills("other/handlers", 1)
      local other = await.running(app, "run", "--workers", "1", { cwd = app:file "other" })
      prices("other/handlers", 2)
      app:ok("reload", { cwd = app:file "other" })
      other:signal "TERM"
      assert.equal(0, other:wait(30).code)
      for _ = 1, workers do await.replace_worker(host, app.db, "TERM") end
      assert.equal(2, bill())
      assert.equal("2", app.db:value(DEPLOYMENTS))
      assert.matches("is live: ", app:ok "reload", 1, true)
      assert.equal(1, bill())
    end)
  end)
end)
