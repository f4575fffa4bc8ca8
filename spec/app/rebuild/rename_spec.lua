-- A projection that gets a new name must not count its events twice.
local await = require "spec.support.await"
local dialect = require "spec.support.dialect"
local kit = require "spec.support.kit"

local function sums(name, options)
  return ([[moontide.projection "%s" { %s
    fields = { total = t.integer() }, initial = function() return { total = 0 } end,
    retry = { attempts = 1 }, on_error = "dead_letter",
    on = { ["spec.Put"] = function(state, event) state.total = state.total + event.payload.n end } }]])
    :format(name, options or "")
end

local function with_readers(name, options)
  return ([[return { %s,
    moontide.projection "copy" { source = "read-model:%s", on = {
      ["read-model.Changed"] = function(state, event)
        state.total, state.seen = event.payload.total, (state.seen or 0) + 1
      end } },
    moontide.listener "echo" { source = "read-model:%s", start = "beginning", on = {
      ["read-model.Changed"] = function(_, ctx) ctx:emit("spec.Echo", {}) end } } }]])
    :format(sums(name, options), name, name)
end

local function sql_sums(name, options)
  return ([[return moontide.sql_projection "%s" { tables = "t.sql", %s
    on = { ["spec.Put"] = function(event, ctx)
      ctx:upsert("totals", { id = event.key }, { total = moontide.add(event.payload.n) })
    end } }]]):format(name, options or "")
end

local TABLE, RENAMED = 'table = "totals",', 'renamed_from = { "first", "sums" },'
local RESET = 'reset = function(ctx) ctx:execute "DELETE FROM totals" end,'
local CHANGED = RESET .. "key = function(event) return event.key end,"

dialect.each(function(database)
  describe("a renamed projection", function()
    local slow = database.name == "sqlite" and "" or " #slow"
    local rig

    local function put(key, n) rig:append(key, "spec.Put", { n = n }) end

    local function start(handlers, files)
      rig = kit.new { database = database, handlers = handlers, files = files }
      put("A", 500)
      put("B", 700)
      rig:run()
    end

    local function deploy(script)
      rig:script(script)
      rig:reload()
      rig:run()
    end

    local function refused(script)
      local before = rig:query "SELECT * FROM CONSUMERS ORDER BY 1"
      local deployed, problem = pcall(deploy, script)
      assert.is_false(deployed)
      assert.same(before, rig:query "SELECT * FROM CONSUMERS ORDER BY 1")
      return tostring(problem)
    end

    after_each(function() rig:close() end)

    it("keeps older scripts from its earlier name, even if they have never run", function()
      local function without_tables(...) return (sql_sums(...):gsub('tables = "t.sql",', "")) end
      rig = kit.new { database = database, handlers = without_tables("balances", RENAMED) }
      rig:query "CREATE TABLE totals (id VARCHAR(20) PRIMARY KEY, total INTEGER)"
      rig:run()
      put("A", 500)
      assert.matches("'sums' was renamed to 'balances'", refused(without_tables "sums"), 1, true)
      deploy(without_tables("sums", 'renamed_from = "balances",'))
      assert.same({ { total = 500 } }, rig:query "SELECT total FROM totals")
    end)

    if database.name == "sqlite" then
      it("continues an earlier name that another host registers during the deployment", function()
        start(sql_sums "sums", { ["t.sql"] = "CREATE TABLE IF NOT EXISTS totals (id TEXT PRIMARY KEY, total INT);" })
        -- The earlier name is hidden until the host has looked for it and starts its first consumer.
        rig.app.db:execute [[UPDATE CONSUMERS SET consumer_type = 'listener';
          CREATE TRIGGER other_host AFTER INSERT ON CONSUMERS WHEN NEW.consumer_name = 'another'
          BEGIN UPDATE CONSUMERS SET consumer_type = 'projection'; END]]
        deploy(("return { %s, %s }"):format(sums "another", sql_sums("balances", RENAMED):match "^return (.*)"))
        assert.same({ { total = 1200 } }, rig:query "SELECT sum(total) AS total FROM totals")
      end)
    end

    it("is refused on the old rows, and continues with renamed_from", function()
      start("return " .. sums("sums", TABLE))
      put("C", "no number")
      rig:run()
      assert.matches('set renamed_from = "sums"', refused("return " .. sums("balances", TABLE)), 1, true)
      assert.matches("changed too",
        refused("return " .. sums("balances", TABLE .. RENAMED .. "key = moontide.by 'n',")))
      put("A", 1)
      deploy("return " .. sums("balances", TABLE .. RENAMED))
      assert.same({ A = 501, B = 700 }, rig:totals "balances")
      assert.same({ "3 C DEAD_LETTER" }, rig:waiting "balances")
      assert.is_nil(rig:consumer "sums")
      rig.host:rebuild "balances"
      rig:run()
      assert.same({ A = 501, B = 700 }, rig:totals "balances")
      assert.matches('set renamed_from = "balances"', refused("return " .. sums("sums", TABLE)), 1, true)
    end)

    it("refuses the former scripts, also after a second rename, and can go back" .. slow, function()
      start("return " .. sums "sums")
      deploy("return " .. sums("balances", RENAMED))
      deploy("return " .. sums("third", 'renamed_from = "balances",'))
      rig:script("return " .. sums "sums")
      assert.matches("'sums' was renamed to 'third'", rig.app:fails(78, "run", "--until-idle"))
      assert.matches("'sums' was renamed to 'third'", rig.app:fails(3, "rebuild", "sums", "--deploy"))
      assert.is_false((pcall(rig.app.db.query, rig.app.db, "SELECT 1 FROM sums")))
      deploy("return " .. sums("sums", 'renamed_from = "third",'))
      assert.same({ A = 500, B = 700 }, rig:totals "sums")
      deploy(("return { %s, %s }"):format(sums "sums", sums "balances"))
      assert.same({ A = 500, B = 700 }, rig:totals "balances")
    end)

    it("is reported as renamed by a reload #slow", function()
      start("return " .. sums "sums")
      rig.host:close() -- it would not answer the offer
      local host = await.running(rig.app, "run")
      rig:script("return " .. sums("balances", RENAMED))
      rig.app:ok "reload"
      await.logged(host, "reloaded the scripts")
      assert.matches("reloaded the scripts[^\n]*changed; projection 'sums' renamed to 'balances'\"", host:err())
    end)

    it("is refused on the rows of an unsubscribed projection" .. slow, function()
      start("return " .. sums("sums", TABLE))
      rig.host:unsubscribe("sums", { force = true })
      assert.matches("empty the table", refused("return " .. sums("balances", TABLE .. RENAMED)))
      rig:query "DELETE FROM totals"
      rig:script("return " .. sums("balances", TABLE))
      rig.host:reload { accept = true }
      rig:run()
      assert.same({ A = 500, B = 700 }, rig:totals "balances")
    end)

    it("takes its table, its topic and the progress of its readers along", function()
      start(with_readers "sums")
      deploy(with_readers("balances", RENAMED))
      put("A", 1)
      rig:run()
      assert.same({ A = 501, B = 700 }, rig:totals "balances")
      assert.same({ A = { total = 501, seen = 2 }, B = { total = 700, seen = 1 } }, rig.host:read "copy")
      assert.equal(3, rig:value "SELECT count(*) AS value FROM EVENT_CAPTURE_RECORDS")
      assert.equal("idx_balances_total", rig.app.db:indexes("balances")[1].name)
      rig:script(with_readers "balances")
      rig:reopen()
      assert.same({}, rig.host:call("status", {}).problems)
    end)

    it("is continued by a host whose files have the former name #slow", function()
      start("return " .. sums("sums", TABLE))
      rig:script("return " .. sums("balances", TABLE .. RENAMED))
      rig.app:ok("run", "--until-idle")
      put("C", 1)
      rig:run()
      assert.is_nil(rig:consumer "sums")
      assert.equal(3, rig:value "SELECT count(*) AS value FROM totals")
      rig:reopen()
      rig:run()
      assert.same({ A = 500, B = 700, C = 1 }, rig:totals "balances")
    end)

    for name, remove in pairs {
      rename = function()
        rig:script(sql_sums("balances", RENAMED .. CHANGED))
        rig.app:ok("run", "--until-idle")
      end,
      unsubscribe = function() rig.app:ok("unsubscribe", "sums", "--force") end,
    } do
      it("is not started again after its " .. name .. " by a host that had left it to others #slow", function()
        start(sql_sums("sums", RESET .. 'on_change = "side-by-side",'),
          { ["t.sql"] = "CREATE TABLE IF NOT EXISTS totals (id VARCHAR(9) PRIMARY KEY, total BIGINT)" })
        rig:script(sql_sums("sums", CHANGED))
        rig.app:ok("rebuild", "sums")
        rig.app:ok("run", "--until-idle")
        put("C", 1)
        pcall(rig.run, rig)
        remove()
        pcall(rig.run, rig)
        assert.equal(500, rig:value "SELECT total AS value FROM totals WHERE id = 'A'")
        assert.is_nil(rig:consumer "sums")
      end)
    end

    it("is checked before the rebuild that on_change adds to the rename" .. slow, function()
      local rebuilt = RENAMED .. 'on_change = "rebuild", revision = 2,'
      local function reset(sql) return rebuilt .. ("reset = function(ctx) ctx:execute %q end,"):format(sql) end
      start(sql_sums "sums",
        { ["t.sql"] = "CREATE TABLE IF NOT EXISTS totals (id VARCHAR(9) PRIMARY KEY, total BIGINT)" })
      assert.matches("the reset of 'balances' failed", refused(sql_sums("balances", reset "DELETE FROM absent")))
      deploy(sql_sums("balances", reset "DELETE FROM totals"))
      assert.equal(1, rig:consumer("balances").epoch)
      assert.equal(500, rig:value "SELECT total AS value FROM totals WHERE id = 'A'")
      rig:close()

      start("return " .. sums "sums")
      deploy("return " .. sums("balances", rebuilt))
      assert.same({ 1, { A = 500, B = 700 } }, { rig:consumer("balances").epoch, rig:totals "balances" })
    end)

    it("leaves its former name to a new projection, once renamed_from is gone" .. slow, function()
      start("return " .. sums "sums")
      deploy("return " .. sums("balances", RENAMED))
      deploy(("return { %s, %s }"):format(sums "sums", sums "balances"))
      assert.same({ { A = 500, B = 700 }, { A = 500, B = 700 } }, { rig:totals "sums", rig:totals "balances" })
    end)

    it("keeps a name that the scripts still declare" .. slow, function()
      start("return " .. sums "sums")
      assert.matches('"sums" already belongs',
        refused(("return { %s, %s }"):format(sums "sums", sums("balances", RENAMED))))
    end)

    it("with tables of its own follows the same rules" .. slow, function()
      start(sql_sums "sums",
        { ["t.sql"] = "CREATE TABLE IF NOT EXISTS totals (id VARCHAR(9) PRIMARY KEY, total BIGINT)" })
      assert.matches('set renamed_from = "sums"', refused(sql_sums "balances"), 1, true)
      put("A", 1)
      deploy(sql_sums("balances", RENAMED))
      assert.equal(501, rig:value "SELECT total AS value FROM totals WHERE id = 'A'")
    end)
  end)
end)
