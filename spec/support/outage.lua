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

--- Waits for a condition, and shows the host's log on a timeout.
function outage.await(host, condition)
  return process.wait_until(condition, 90, function() return host:err() end)
end

function outage.logged(host, text)
  outage.await(host, function() return host:err():find(text, 1, true) end)
end

return outage
