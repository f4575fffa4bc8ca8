-- MariaDB and MySQL with non-default settings, limits, TLS and poolers, on private servers.
local application = require "spec.support.application"
local cluster = require "spec.support.cluster"
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"
local ledger = require "spec.support.ledger"
local process = require "spec.support.process"

dialect.only("mysql", function(database)
  local home, server, app

  local function open()
    server:execute "DROP DATABASE moontide; CREATE DATABASE moontide"
    app = application.new {}
    app.db = dialect.at("mysql", app, server.url)
    app:configure ""
  end

  local function set_global(name, value)
    server:execute(("SET GLOBAL %s = %s"):format(name, value))
    app:on_close(function() server:execute(("SET GLOBAL %s = DEFAULT"):format(name)) end)
  end

  local function pooler(version)
    local proxy = app:launch("python3", folder.source "spec/support/mariadb_handshake.py", server.port, version)
    local port = process.wait_until(function() return proxy:out():match "^(%d+)\n" end, 20, "the proxy")
    return server.url:gsub(":%d+/", ":" .. port .. "/"), proxy
  end

  local function handler(body)
    app:write("t.sql", "CREATE TABLE IF NOT EXISTS Seen (k TEXT PRIMARY KEY, n INTEGER);")
    app:write("handlers/p.lua", ([[return require("moontide").sql_projection "p" { tables = "t.sql",
      on_error = "dead_letter", on = { ["thing.Happened"] = function(_, ctx) %s end } }]]):format(body))
  end

  describe("a server that folds table names, isolates snapshots and has no TLS", function()
    lazy_setup(function()
      home = folder.new()
      server = cluster.mariadb(home, { "--lower-case-table-names=1", "--lc-messages=de_DE",
        unpack(database.oracle and { "--tls-version=" } or { "--innodb-snapshot-isolation=ON", "--skip-ssl" }) })
    end)
    lazy_teardown(function() home:close() end)
    before_each(open)
    after_each(function() app:close() end)

    it("runs, restarts and rebuilds projections with mixed-case names", function()
      app:configure 'schema = { prefix = "Acme_" }'
      handler 'ctx:upsert("Seen", { k = ctx.key }, { n = 1 })'
      app:write("handlers/q.lua", [[local m = require "moontide"
        return m.projection "OrderTotals" { fields = { itemCount = m.types.integer { unique = true } },
          on = { ["thing.Happened"] = function(s) s.itemCount = (s.itemCount or 0) + 1 end } }]])
      for _ = 1, 2 do
        app:append { {} }
        app:ok("run", "--until-idle")
      end
      app:ok("rebuild", "OrderTotals")
      app:ok("run", "--until-idle")
      assert.equal("2|1", app.db:value "SELECT itemCount, n FROM OrderTotals, Seen")
      assert.not_matches("installed", app:ok("schema", "upgrade"))
    end)

    for _, mode in ipairs { "required", "verify_ca&ssl_ca=ca.pem", "verify_identity" } do
      it("receives no login with ssl-mode=" .. mode, function()
        local url, proxy = pooler()
        assert.matches("requires TLS", app:fails(69, "schema", "upgrade", "--database", url .. "?ssl-mode=" .. mode))
        assert.equal("no login", process.wait_until(function() return proxy:out():match "\n(.+)\n" end, 20))
      end)
    end

    it("accepts the first login with a password, and needs only privileges on the database", function()
      server:execute [[CREATE USER plain@'127.0.0.1' IDENTIFIED BY 'pw'; GRANT ALL ON moontide.* TO plain@'127.0.0.1']]
      app:fails(69, "schema", "upgrade", "--database", (server.url:gsub("moontide@", "plain:wrong@")))
      app:ok("schema", "upgrade", "--database", (server.url:gsub("moontide@", "plain:pw@")))
      app.db:execute [[CALL moontide_append('t', 'a', 'any', '[{"type": "e", "payload": 1}]')]]
      assert.equal(1, app:count())
    end)

    it("is refused by name if it reports an old version", function()
      local err = app:moontide("schema", "upgrade", "--database", (pooler "5.5.5-10.5.29-MariaDB")).err
      assert.matches("10%.5%.29.*10%.6", err)
    end)

    it("counts unchanged rows behind a pooler that drops CLIENT_FOUND_ROWS", function()
      local url = pooler()
      handler [[ctx:upsert("Seen", { k = ctx.key }, { n = 1 })
        assert(ctx:update("UPDATE Seen SET n = 1 WHERE k = ?", ctx.key) == 1)]]
      app:append { {}, {} }
      app:ok("run", "--until-idle", "--database", url)
      assert.equal(1, app:count "Seen")
      assert.same({}, app:json("dead-letters", "list").messages)
    end)

    it("accepts a bulk update of unchanged rows behind that pooler", function()
      app:write("handlers/q.lua", [[return require("moontide").projection "q" {
        on = { ["thing.Happened"] = function(s) s.n = (s.n or 0) + 1 end } }]])
      app:append { {}, { aggregate_id = "B" } }
      app:ok("run", "--until-idle")
      app.db:execute [[CREATE TRIGGER unchanged BEFORE UPDATE ON q FOR EACH ROW
        SET NEW.state = OLD.state, NEW.message_id = OLD.message_id]]
      app:append { {}, { aggregate_id = "B" } }
      app:ok("run", "--until-idle", "--database", (pooler()))
      assert.equal(4, app:json("status", "q").consumers[1].position)
    end)

    it("lets writers continue after waiting for another writer", function()
      local call = [[CALL moontide_append('t', 'a', 'any', '[{"type": "e", "payload": 1}]');]]
      app:ok("schema", "upgrade")
      app.db:client(process.read_file(folder.source "examples/writers/orders.sql"))
      for _, command in ipairs {
        { "/usr/bin/python3", folder.source "examples/writers/place_order.py", server.url, "O-1", "Ada", "5" },
        { "mariadb", "--no-defaults", "-umoontide", "-h127.0.0.1", "-P" .. server.port, "moontide", "-e", call },
      } do
        local first = dialect.at("mysql", app, server.admin_url)
        first.holds = app.runs
        first = first:hold("BEGIN; " .. call)
        local second = app:launch(unpack(command))
        process.wait_until(first.blocks, 20, "the second writer")
        first.commit()
        assert.equal(0, second:wait().code, second:err())
      end
      assert.equal(4, app:count())
    end)

    it("works within a small max_prepared_stmt_count", function()
      set_global("max_prepared_stmt_count", 12)
      handler 'for i = 1, 30 do ctx:query("SELECT " .. i) end ctx:upsert("Seen", { k = ctx.key }, { n = 1 })'
      app:append { {} }
      app:ok("run", "--until-idle")
      assert.equal(1, app:count "Seen")
    end)

    for code, name in pairs { [1135] = "threads", [1197] = "binlog cache",
      [1206] = "lock table", [1461] = "prepared statements", [1637] = "undo slots" } do
      it("does not blame a message for exhausted " .. name, function()
        handler(('ctx:%s("INSERT INTO Seen VALUES (?, 1)", ctx.key)'):format(code % 2 == 0 and "update" or "execute"))
        app:ok("run", "--until-idle")
        app.db:execute(([[CREATE TABLE tries (n INT AUTO_INCREMENT PRIMARY KEY);
          CREATE TRIGGER exhausted BEFORE INSERT ON Seen FOR EACH ROW BEGIN
            INSERT INTO tries VALUES (); -- the counter survives the rollback
            IF LAST_INSERT_ID() <= 3 THEN SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = %d; END IF;
          END]]):format(code))
        app:append { {} }
        assert.matches(tostring(code), app:expect(0, "run", "--until-idle").err)
        assert.equal(1, app:count "Seen")
      end)
    end
  end)

  describe("a server with TLS", function()
    it("accepts a password, and the host reconnects after losing its connections", function()
      home = folder.new()
      finally(function()
        app:close()
        home:close()
      end)
      assert.equal(0, home:shell([[openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes \
        -subj /CN=spec -keyout key.pem -out cert.pem && chmod 644 key.pem]]).code)
      server = cluster.mariadb(home, { "--ssl-cert=" .. home:file "cert.pem", "--ssl-key=" .. home:file "key.pem" })
      open()
      server:execute [[CREATE USER sealed@'127.0.0.1' IDENTIFIED BY 'pw' REQUIRE SSL;
        GRANT ALL ON moontide.* TO sealed@'127.0.0.1']]
      ledger.add(app)
      local url = server.url:gsub("moontide@", "sealed:pw@") .. "?ssl-mode="
      app:ok("schema", "upgrade", "--database", url .. "verify_ca&ssl_ca=" .. home:file "cert.pem")
      local host = app:start("run", "--workers", "0", "--database", url .. "required")
      for round = 1, 4 do
        app:append { {} }
        process.wait_until(function() return assert(host:alive(), host:err()) and ledger.count(app) == round end, 60)
        dialect.at("mysql", app, server.admin_url):kill_user "sealed"
      end
      assert.same({}, ledger.faults(app))
    end)
  end)
end)
