--- `moontide dead-letters debug`: applies an exported dead letter to a scratch
-- database under the debugger.
local databases = require "moontide.testing_databases"
local reader = require "moontide.testing_config"
local specs_probe = require "moontide.specs_probe"
local testing = require "moontide.testing"

---@param options moontide.specs.Options
---@param letter table
---@return table host
local function open_host(options, letter)
  local settings = reader.read(".", nil, options.config and options.config:match "[^/]*$")
  -- Without --scratch, DATABASE_URL may name the real database.
  local on_server = options.scratch and options.scratch ~= "" and not options.scratch:find "^sqlite"
  settings.database, settings.databases = on_server and testing.database() or "sqlite::memory:", nil
  settings.config, settings.app = settings.app, nil
  settings.schema = reader.merge(settings.schema or {}, { create = true })
  settings.log, settings.now, settings.scripts = nil, letter.failed_at, options.scripts
  return testing.host(settings)
end

---@param options moontide.specs.Options
---@param fields string the fields of the exported table `letter`, as Lua
---@return integer status the exit status
return function(options, fields)
  local probe = specs_probe.start(options, true)
  local letter = assert(loadstring("return {" .. fields .. "}", "=letter"))()
  databases.begin(false)
  local host = open_host(options, letter)
  io.stderr:write(("applying message %d to '%s' in a scratch database; `help` lists the commands\n")
    :format(letter.message.position, letter.consumer))
  if #options.breaks == 0 then probe.step() end
  local good, failure = pcall(require "moontide.testing_reproduce", host, letter)
  host:close()
  if not good then error(failure, 0) end
  local outcome = failure and "the message fails: " .. failure
    or "the message was applied, although it had failed with: " .. letter.reason
  io.stdout:write((outcome .. specs_probe.explain(probe, outcome)):gsub("[%z\1-\8\11-\31\127]", "?"),
    "\nthe dead letter and its database are unchanged\n")
  return failure and 1 or 0
end
