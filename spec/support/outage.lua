-- Private servers for the specs of failovers and hangs.
local cluster = require "spec.support.cluster"
local dialect = require "spec.support.dialect"
local process = require "spec.support.process"

local outage = {}

--- Starts a server and makes it the application's database. `config` as for app:configure.
function outage.server(app, name, config)
  local server = name == "postgres" and cluster.postgres(app) or cluster.mariadb(app)
  app.db = dialect.at(name, app, server.url)
  app:configure(config)
  return server
end

--- Suspends a server's processes, as a pause of its machine does. Returns a function that ends the pause.
function outage.freeze(server)
  server.process:signal_all "STOP"
  return function() server.process:signal_all "CONT" end
end

--- Dumps the application's database, as a replica that stops following. Returns a function that restores the dump.
function outage.copy(app)
  local db = app.db
  local dump
  if db.name == "postgres" then
    dump = app:exec("pg_dump", db.url, "--clean", "--schema=" .. db.schema)
  else
    dump = app:exec("mariadb-dump", "--no-defaults", "--single-transaction", "--hex-blob", "--no-tablespaces",
      "--user=" .. db.server.user, "--host=" .. db.server.host, "--port=" .. db.server.port, db.database,
      { env = { MYSQL_PWD = db.password } })
  end
  if dump.code ~= 0 then error(dump.err, 2) end
  return function() db:client(dump.out) end
end

--- Waits for a condition, and shows the host's log on a timeout.
function outage.await(host, condition)
  return process.wait_until(condition, 90, function() return host:err() end)
end

return outage
