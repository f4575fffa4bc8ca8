-- Several hosts of one application, each with a folder of its own. The listener `c` writes to the table `seen`.
--
--   local f = fleet.new(database)
--   f:start("old", fleet.listener "Paid = note")
--   f:append "Paid"
--   f:await_seen("Paid", 20)
local application = require "spec.support.application"
local await = require "spec.support.await"
local process = require "spec.support.process"

local fleet = {}

local PRELUDE = [[local m = require "moontide"
  local function note(e, ctx) ctx:execute("INSERT INTO seen VALUES (?, ?)", e.key, e.type) end
]]
local CONFIG = 'partitions = 4, lease = { duration = %q, heartbeat = "200ms", rebalance = "200ms" }, %s'

function fleet.listener(on, options)
  return ('return m.listener "c" { start = "beginning", tables = "seen.sql", on = { %s },\n%s\n}')
    :format(on, options or "")
end

--- A listener that records each payment under this word.
function fleet.writing(word)
  return fleet.listener(("Paid = function(e, ctx) note({ key = e.key, type = %q }, ctx) end"):format(word))
end

local Fleet = {}
Fleet.__index = Fleet

function fleet.new(database)
  local self = setmetatable({ app = application.new { database = database }, hosts = {} }, Fleet)
  self:configure "20s"
  return self
end

--- It applies to the folders that are written afterwards.
function Fleet:configure(lease, more) self.app:configure(CONFIG:format(lease, more or "")) end

function Fleet:close() self.app:close() end

function Fleet:logs()
  local texts = {}
  for name, host in pairs(self.hosts) do texts[#texts + 1] = name .. ":\n" .. host:err() end
  return table.concat(texts, "\n")
end

function Fleet:wait(condition) process.wait_until(condition, 30, function() return self:logs() end) end

function Fleet:write(name, script)
  self.app:write(name .. "/handlers/c.lua", PRELUDE .. script)
  self.app:write(name .. "/seen.sql", "CREATE TABLE IF NOT EXISTS seen (who VARCHAR(20), what VARCHAR(20));")
  self.app:write(name .. "/moontide.conf.lua", self.app:read "moontide.conf.lua")
end

--- The arguments for a subcommand in that folder.
function fleet.on(name, ...) return "--config", name .. "/moontide.conf.lua", ... end

function Fleet:ok(name, ...) return self.app:ok(fleet.on(name, ...)) end
function Fleet:fails(code, name, ...) return self.app:fails(code, fleet.on(name, ...)) end

function Fleet:launch(name, script, workers)
  if script then self:write(name, script) end
  self.hosts[name] = await.start(self.app, fleet.on(name, "run", "--workers", workers or "1"))
  return self.hosts[name]
end

function Fleet:start(...) return await.ready(self:launch(...)) end

function Fleet:stop(name, signal)
  self.hosts[name]:signal(signal or "TERM")
  local code = self.hosts[name]:wait(30).code
  assert(signal or code == 0, self:logs())
end

function Fleet:number(sql) return tonumber(self.app.db:value(sql)) end

--- Appends 20 events of each type.
function Fleet:append(...)
  local events = {}
  for i = 1, 20 do
    for _, name in ipairs { ... } do
      events[#events + 1] = { aggregate_id = "k" .. i, type = name, payload = ('{"id":"k%d"}'):format(i) }
    end
  end
  self.app:append(events)
end

function Fleet:seen(what) return self.app:count(("seen WHERE what = '%s'"):format(what)) end
function Fleet:await_seen(what, count) self:wait(function() return self:seen(what) == count end) end

function Fleet:await_holders(count)
  self:wait(function()
    return self:number "SELECT count(DISTINCT instance_id) FROM PARTITION_OWNERSHIP WHERE consumer_name = 'c'" == count
  end)
end

function Fleet:deployments() return self.app:count "MOONTIDE_RELEASES WHERE state = 'DEPLOYED'" end
function Fleet:await_deployments(count) self:wait(function() return self:deployments() == count end) end

--- Waits until every worker with a live instance runs the current release.
function Fleet:await_following()
  self:wait(function()
    return self.app:count [[MOONTIDE_WORKERS w JOIN PARTITION_INSTANCES i ON i.instance_id = w.instance_id
      WHERE deployment_no <> (SELECT max(deployment_no) FROM MOONTIDE_RELEASES)]] == 0
  end)
end

return fleet
