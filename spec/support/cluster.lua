-- Private database servers for one spec, which can crash, become standbys or turn read-only without affecting other
-- specs. They use the same programs as scripts/servers, and keep their data next to the spec's folder.
--
--   local primary = cluster.postgres(app)
--   local standby = primary:standby()
--   app.db = dialect.at("postgres", app, primary.url)
local mysql = require "spec.support.dialect_mysql"
local process = require "spec.support.process"
local source = require("spec.support.folder").source

local cluster = {}

local LIMIT = 900 -- a server's maximum lifetime in seconds, even if the spec dies
local START_LIMIT = 60

local function command(text)
  local pipe = assert(io.popen(text))
  local line = pipe:read "*l"
  pipe:close()
  return line or ""
end

-- Servers refuse to run as root, so use their package's user in that case.
local function as(user)
  if command "id -u" ~= "0" then return {} end
  return { "setpriv", "--reuid", user, "--regid", user, "--init-groups", "--" }
end

local function join(...)
  local words = {}
  for _, list in ipairs { ... } do
    for _, word in ipairs(list) do words[#words + 1] = word end
  end
  return words
end

local function run(folder, words)
  local result = folder:exec(unpack(words))
  if result.code ~= 0 then
    error(("%s\n%s%s"):format(table.concat(words, " ", 1, #words - 1), result.out, result.err), 3)
  end
end

-- A folder for a server's data that its user may write to.
local function place(folder, user, name)
  folder.clusters = (folder.clusters or 0) + 1
  local path = ("%s/%s-%d"):format(folder.root, name, folder.clusters)
  run(folder, { "mkdir", path })
  run(folder, { "chmod", "755", folder.root })
  if command "id -u" == "0" then run(folder, { "chown", user, path }) end
  return path
end

function cluster.free_port()
  return tonumber(command("python3 " .. process.quote(source "scripts/lib/ports.py")))
end

local Server = {}
Server.__index = Server

--- start(): starts the server and returns it once it answers.
function Server:start()
  local words = { unpack(self.words) }
  words[#words + 1] = { timeout = LIMIT }
  self.process = self.folder:launch(unpack(words))
  process.wait_until(function()
    if not self.process:alive() then error("the server has ended\n" .. self.process:err()) end
    return self.folder:exec(unpack(self.probe)).code == 0
  end, START_LIMIT, function() return "the start of a server\n" .. self.process:err() end)
  return self
end

--- stop(signal): sends the signal and waits until the server is gone.
function Server:stop(signal)
  self.process:signal(signal)
  self.process:wait(START_LIMIT)
end

local function java(download, ...)
  local jars = command(("python3 %s %s"):format(process.quote(source "scripts/servers.d/downloads.py"), download))
  assert(jars ~= "", "cannot download " .. download)
  return { "java", "-XX:TieredStopAtLevel=1", "-Dh2.bindAddress=127.0.0.1", "-cp", jars .. "/*", ... }
end

--- h2(folder, settings): a database in memory, which a JDBC client opens with `settings` in its URL. The user and the
--- password are app and secret.
function cluster.h2(folder, settings)
  local port, jdbc_port = cluster.free_port(), cluster.free_port()
  return setmetatable({
    folder = folder, port = port, database = "mem:shop",
    words = java("h2", "org.h2.tools.Server", "-pg", "-pgPort", tostring(port), "-tcp", "-tcpPort", tostring(jdbc_port),
      "-ifNotExists", "-baseDir", folder.root),
    probe = java("h2", "org.h2.tools.Shell", "-user", "app", "-password", "secret", "-sql", "SELECT 1", "-url",
      ("jdbc:h2:tcp://127.0.0.1:%d/mem:shop;DB_CLOSE_DELAY=-1;%s"):format(jdbc_port, settings)),
  }, Server):start()
end

--- hsqldb(folder): a database in files, with the same user and password as in h2.
function cluster.hsqldb(folder)
  local port = cluster.free_port()
  return setmetatable({
    folder = folder, port = port, database = "shop",
    words = java("hsqldb", "org.hsqldb.server.Server", "--address", "127.0.0.1", "--port", tostring(port),
      "--dbname.0", "shop", "--database.0",
      ("file:%s/hsqldb/shop;user=app;password=secret;hsqldb.write_delay=false;hsqldb.lock_file=false"):format(
        folder.root)),
    probe = { "psql", ("postgresql://app:secret@127.0.0.1:%d/shop?sslmode=disable"):format(port), "-Xqc", "COMMIT" },
  }, Server):start()
end

-- PostgreSQL
local Postgres = setmetatable({}, { __index = Server })
Postgres.__index = Postgres

local function bin()
  local path = command "ls -d /usr/lib/postgresql/*/bin | sort -V | tail -n 1"
  assert(path ~= "", "the programs of a PostgreSQL server are missing")
  return path
end

local function postgres_at(folder, path, programs)
  local self = setmetatable({ folder = folder, path = path, port = cluster.free_port() }, Postgres)
  self.host = "127.0.0.1:" .. self.port
  self.url = ("postgresql://moontide@%s/postgres"):format(self.host)
  self.words = join(as "postgres", { (programs or bin()) .. "/postgres", "-D", path .. "/data", "-p", self.port,
    "-c", "listen_addresses=127.0.0.1", "-c", "unix_socket_directories=" .. path, "-c", "fsync=off" })
  self.probe = { "psql", self.url, "-Xqc", "SELECT 1" }
  return self
end

--- postgres(folder[, programs]): a running server with a cluster of its own.
-- `programs` is the bin directory of another version.
function cluster.postgres(folder, programs)
  programs = programs or bin()
  local path = place(folder, "postgres", "postgres")
  run(folder, join(as "postgres", { programs .. "/initdb", "-D", path .. "/data", "-U", "moontide", "-A", "trust",
    "-E", "UTF8", "--locale=C.UTF-8", "--no-sync", { cwd = path } }))
  return postgres_at(folder, path, programs):start()
end

--- crash(): an immediate shutdown; committed data survives.
function Postgres:crash()
  self:stop "QUIT"
end

--- standby(): a running, readable standby of this server.
function Postgres:standby()
  local path = place(self.folder, "postgres", "standby")
  run(self.folder, join(as "postgres", { bin() .. "/pg_basebackup", "-D", path .. "/data", "-d", self.url, "-R",
    "-X", "stream", "-c", "fast", "--no-sync", { cwd = path } }))
  return postgres_at(self.folder, path):start()
end

--- age(transaction): sets the stopped server's next transaction id. It must be a multiple of 32768, where a page of
--- the commit log begins.
function Postgres:age(transaction)
  run(self.folder, join(as "postgres", { bin() .. "/pg_resetwal", "-x", transaction, self.path .. "/data" }))
end

--- copy_to(other): copies the data with a dump and a restore.
function Postgres:copy_to(other)
  local dump = self.folder:exec("pg_dump", self.url, "--no-owner")
  if dump.code ~= 0 then error(dump.err, 2) end
  local result = self.folder:exec("psql", other.url, "-Xq", "-v", "ON_ERROR_STOP=1", { stdin = dump.out })
  if result.code ~= 0 then error(result.err, 2) end
end

--- value(sql): the first column of the only row.
function Postgres:value(sql)
  local result = self.folder:exec("psql", self.url, "-XqAtc", sql)
  if result.code ~= 0 then error(result.err, 2) end
  return (result.out:gsub("\n$", ""))
end

--- await(other): waits until this standby has replayed everything that the other has written.
function Postgres:await(other)
  local written = other:value "SELECT pg_current_wal_lsn()"
  process.wait_until(function()
    return self:value(("SELECT pg_last_wal_replay_lsn() >= '%s'"):format(written)) == "t"
  end, 30, "the standby to follow")
end

--- promote(): this standby takes writes from now on.
function Postgres:promote()
  assert(self:value "SELECT pg_promote(true, 30)" == "t", "the standby was not promoted")
end

--- pooler(mode[, size]): starts pgbouncer in front of the server; returns its URL.
function Postgres:pooler(mode, size)
  local port, file = cluster.free_port(), place(self.folder, "postgres", "pooler") .. "/pgbouncer.ini"
  local url = ("postgresql://moontide@127.0.0.1:%d/postgres"):format(port)
  process.write_file(file, table.concat({ "[databases]", "postgres = host=127.0.0.1 user=moontide port=" .. self.port,
    "[pgbouncer]", "listen_addr = 127.0.0.1", "listen_port = " .. port, "unix_socket_dir =", "auth_type = any",
    "server_login_retry = 1", "pool_mode = " .. mode, "default_pool_size = " .. (size or 20), "" }, "\n"))
  setmetatable({ folder = self.folder, words = join(as "postgres", { "/usr/sbin/pgbouncer", file }),
    probe = { "psql", url, "-Xqc", "SELECT 1" } }, Server):start()
  return url
end

--- tls_proxy(): starts a proxy that sends full TLS records in front of the server; returns its URL.
function Postgres:tls_proxy()
  local proxy = self.folder:launch("python3", source "scripts/lib/tls_proxy.py", tostring(self.port), "0.01",
    { timeout = LIMIT })
  local port = process.wait_until(function() return proxy:out():match "^(%d+)\n" end, START_LIMIT,
    function() return "the proxy's port\n" .. proxy:err() end)
  return ("postgresql://moontide@127.0.0.1:%s/postgres?sslmode=require"):format(port)
end

--- add_locales(names): restarts the server so that lc_messages can have these values. Only a locale's name selects
--- the language, so each is a link to C.utf8.
function Postgres:add_locales(names)
  for _, name in ipairs(names) do
    run(self.folder, { "ln", "-s", "/usr/lib/locale/C.utf8", self.path .. "/" .. name })
  end
  self:stop "INT"
  self.words = join({ "env", "LOCPATH=" .. self.path }, self.words)
  self:start()
end

-- MariaDB
local Mariadb = setmetatable({}, { __index = Server })
Mariadb.__index = Mariadb

function Mariadb:crash()
  self:stop "KILL"
end

--- mariadb(folder[, options]): a running server with data of its own. `user` may do
-- everything but write to a read-only server.
-- It is a MySQL server if the other specs run on one.
function cluster.mariadb(folder, options)
  local path = place(folder, "mysql", "mariadb")
  local port = cluster.free_port()
  local self = setmetatable({ folder = folder, path = path, port = port }, Mariadb)
  if mysql.oracle then
    local cache = os.getenv "XDG_CACHE_HOME" or os.getenv "HOME" .. "/.cache"
    self.words = join({ "env", "XDG_CACHE_HOME=" .. cache,
      source "scripts/servers.d/mysql", mysql.version, path, tostring(port),
      "--innodb-flush-log-at-trx-commit=2" }, options)
  else
    run(folder, join(as "mysql", { "mariadb-install-db", "--no-defaults", "--datadir=" .. path .. "/data",
      "--auth-root-authentication-method=normal", "--skip-test-db", "--tmpdir=" .. path, { cwd = path } }))
    self.words = join(as "mysql", { "/usr/sbin/mariadbd", "--no-defaults", "--datadir=" .. path .. "/data",
      "--socket=" .. path .. "/socket", "--port=" .. port, "--bind-address=127.0.0.1", "--pid-file=" .. path .. "/pid",
      "--skip-log-bin", "--innodb-flush-log-at-trx-commit=2", "--tmpdir=" .. path }, options)
  end
  self.probe = { "mariadb", "--no-defaults", "--user=root", "--socket=" .. path .. "/socket", "-e", "SELECT 1" }
  self:start()
  self:execute [[
    CREATE DATABASE moontide;
    CREATE USER moontide@'127.0.0.1'; GRANT ALL ON moontide.* TO moontide@'127.0.0.1';
    CREATE USER admin@'127.0.0.1'; GRANT ALL ON *.* TO admin@'127.0.0.1']]
  self.url = ("mysql://moontide@127.0.0.1:%d/moontide"):format(port)
  self.admin_url = ("mysql://admin@127.0.0.1:%d/moontide"):format(port)
  return self
end

--- execute(sql): runs it as the server's administrator.
function Mariadb:execute(sql)
  local words = { unpack(self.probe) }
  words[#words] = sql
  run(self.folder, words)
end

return cluster
