-- Logging in to MariaDB and MySQL: certificates and time limits, with the build's client library and Connector/C 3.4.
-- Tags: #wide
local application = require "spec.support.application"
local cluster = require "spec.support.cluster"
local dialect = require "spec.support.dialect"
local folder = require "spec.support.folder"
local process = require "spec.support.process"

-- The server's certificate is for another host name. `twin` has the name of its authority, and another key.
local CERTIFICATES = [[set -e
  new() { name=$1; shift; openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout $name.key "$@"; }
  new ca -x509 -subj /CN=authority -out ca.pem
  new twin -x509 -subj /CN=authority -out twin.pem
  new other -x509 -subj /CN=other -out other.pem
  new server -subj /CN=elsewhere.invalid -out server.csr
  openssl x509 -req -in server.csr -CA ca.pem -CAkey ca.key -set_serial 1 -out server.pem
  chmod 644 server.key]]

local ACCOUNT = [[CREATE USER asked@'127.0.0.1' IDENTIFIED BY 'pw'; GRANT ALL ON moontide.* TO asked@'127.0.0.1';
  SET GLOBAL log_output = 'TABLE', GLOBAL general_log = ON]]

-- Connector/C 3.4 has other rules for a loopback address than for a name.
local HOSTS = { "127.0.0.1", "localhost" }

dialect.only("mysql", function(database)
  local home, plain_home, server, plain, app, env

  local function upgrade(code, on, host, options)
    local url = ("mysql://asked:pw@%s:%d/moontide?%s"):format(host, on.port,
      options:gsub("ssl_ca=", "%0" .. home:file ""))
    return app:expect(code, "schema", "upgrade", "--database", url, { env = env }).err
  end

  -- Counts the logins that have reached the server, including refused ones.
  local function logins(condition)
    return tonumber(dialect.at("mysql", app, server.admin_url):value([[SELECT count(*) FROM mysql.general_log
      WHERE command_type = 'Connect' AND argument LIKE '%asked%' ]] .. (condition or "")))
  end

  local function rules()
    for _, mode in ipairs { "verify_ca", "preferred", "required" } do
      it(("refuses a wrong chain before the login with ssl-mode=%s and ssl_ca"):format(mode), function()
        local before = logins()
        for _, host in ipairs(HOSTS) do
          for _, authority in ipairs { "other.pem", "twin.pem", "missing.pem" } do
            assert.matches("SSL", upgrade(69, server, host, ("ssl-mode=%s&ssl_ca=%s"):format(mode, authority)))
          end
        end
        assert.equal(before, logins())
      end)

      it(("accepts a right chain for another host name with ssl-mode=%s"):format(mode), function()
        for _, host in ipairs(HOSTS) do
          local before = logins "AND argument LIKE '%TLS'"
          upgrade(0, server, host, ("ssl-mode=%s&ssl_ca=ca.pem"):format(mode))
          assert.is_true(logins "AND argument LIKE '%TLS'" > before)
        end
      end)
    end

    it("refuses another host name with ssl-mode=verify_identity", function()
      local before = logins()
      upgrade(69, server, "localhost", "ssl-mode=verify_identity&ssl_ca=ca.pem")
      assert.equal(before, logins())
    end)

    it("refuses an unknown authority with ssl-mode=verify_identity and no ssl_ca", function()
      for _, host in ipairs(HOSTS) do assert.matches("SSL", upgrade(69, server, host, "ssl-mode=verify_identity")) end
    end)

    it("checks no certificate without ssl_ca, and uses no TLS with ssl-mode=disabled", function()
      upgrade(0, server, "localhost", "ssl-mode=required")
      upgrade(0, server, "localhost", "ssl-mode=preferred")
      local before = logins "AND argument LIKE '%TLS'"
      upgrade(0, server, "localhost", "ssl-mode=disabled&ssl_ca=other.pem")
      assert.equal(before, logins "AND argument LIKE '%TLS'")
    end)

    it("accepts a server without TLS only if TLS is not required", function()
      upgrade(0, plain, "localhost", "ssl-mode=preferred&ssl_ca=ca.pem")
      upgrade(0, plain, "localhost", "ssl-mode=disabled")
      assert.matches("requires TLS", upgrade(69, plain, "localhost", "ssl-mode=verify_ca&ssl_ca=ca.pem"))
    end)

    it("gives up a login that gets no answer after the greeting", function()
      local proxy = app:launch("python3", folder.source "spec/support/mariadb_silence.py",
        server.port, "_password", "hung")
      local port = process.wait_until(function() return proxy:out():match "^(%d+)\n" end, 20, "the proxy")
      upgrade(69, { port = port }, "127.0.0.1", "ssl-mode=disabled&connect_timeout=1")
    end)
  end

  describe("a login", function()
    lazy_setup(function()
      home, plain_home = folder.new(), folder.new()
      local made = home:shell(CERTIFICATES)
      assert.equal(0, made.code, made.err)
      server = cluster.mariadb(home,
        { "--ssl-cert=" .. home:file "server.pem", "--ssl-key=" .. home:file "server.key" })
      plain = cluster.mariadb(plain_home, { database.oracle and "--tls-version=" or "--skip-ssl" })
      server:execute(ACCOUNT)
      plain:execute(ACCOUNT)
    end)
    lazy_teardown(function()
      home:close()
      plain_home:close()
    end)
    before_each(function() app, env = application.new {}, {} end)
    after_each(function() app:close() end)

    rules()

    describe("with Connector/C 3.4.8 #conda", function()
      before_each(function()
        local pipe = assert(io.popen "scripts/lib/conda mariadb-connector-c=3.4.8")
        env.LD_LIBRARY_PATH = assert(pipe:read "*l", "cannot install the library") .. "/lib/mariadb"
        pipe:close()
        local library = app:json("check", { env = env }).client_library
        assert.is_true(library.version == "3.4.8" or library.name == "libmysqlclient") -- such a build ignores it
      end)

      rules()
    end)
  end)
end)
