-- Several folders that share one database, each with its own configuration and perhaps scripts.
local application = require "spec.support.application"

local releases = {}

---@class spec.Releases
---@field app table the application whose database the folders share
---@field events integer
local Releases = {}
Releases.__index = Releases

-- The listener stores the value of an expression for each event.
local PROBE = [[local m = require "moontide"
%s
return m.listener "probe" { start = "beginning", tables = "seen.sql", %s
  on = { E = function(e, ctx) ctx:upsert("seen", { id = e.aggregate_id }, { what = tostring(%s) }) end } }]]

---@param database table see spec.support.dialect
---@return spec.Releases
function releases.new(database)
  return setmetatable({ app = application.new { database = database }, events = 0 }, Releases)
end

function Releases:close() self.app:close() end

---@param name string
---@param fields string as for application.new
---@param prelude? string statements before the configuration's `return`
function Releases:configure(name, fields, prelude)
  self.app:configure(fields)
  self.app:write(name .. "/moontide.conf.lua", (prelude or "") .. "\n" .. self.app:read "moontide.conf.lua")
end

--- Gives the folder a listener that reports `expression`.
---@param name string
---@param expression string
---@param parts? { prelude?: string, options?: string }
function Releases:probe(name, expression, parts)
  parts = parts or {}
  self.app:write(name .. "/seen.sql", "CREATE TABLE seen (id VARCHAR(9) PRIMARY KEY, what VARCHAR(200));")
  self.app:write(name .. "/handlers/probe.lua", PROBE:format(parts.prelude or "", parts.options or "", expression))
end

--- Runs a subcommand in the folder, which must exit with `code`.
---@param code integer
---@param name string
---@param line string
---@param env? table<string, string>
---@return { out: string, err: string }
function Releases:expect(code, name, line, env)
  local words = {}
  for word in line:gmatch "%S+" do words[#words + 1] = word end
  words[#words + 1] = { cwd = self.app:file(name), env = env }
  return self.app:expect(code, unpack(words))
end

--- Deploys the folder's files, and returns the release's digest.
---@param name string
---@param env? table<string, string>
---@return string
function Releases:deploy(name, env)
  self:expect(0, name, "deploy", env)
  return self:current()
end

---@return string
function Releases:current()
  return self.app.db:value "SELECT digest FROM MOONTIDE_RELEASES \z
    WHERE deployment_no = (SELECT max(deployment_no) FROM MOONTIDE_RELEASES WHERE state = 'DEPLOYED')"
end

--- Appends an event, and returns the query for the listener's report.
---@param name string
---@param env? table<string, string>
---@return string
function Releases:append(name, env)
  self.events = self.events + 1
  self.app:ok("append", { cwd = self.app:file(name), env = env,
    stdin = application.ndjson { { type = "E", aggregate_id = "e" .. self.events } } })
  return ("SELECT what FROM seen WHERE id = 'e%d'"):format(self.events)
end

--- The listener's report when a host in this folder handles a new event.
---@param name string
---@param env? table<string, string>
---@return string
function Releases:seen(name, env)
  local query = self:append(name, env)
  self:expect(0, name, "run --until-idle", env)
  return self.app.db:value(query)
end

--- The error of a host in this folder that cannot run the current release.
---@param name string
---@param env? table<string, string>
---@return string
function Releases:reason(name, env)
  return self:expect(3, name, "run --until-idle", env).err
end

return releases
