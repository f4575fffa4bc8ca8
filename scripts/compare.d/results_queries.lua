--- Answers the generated queries of results_queries.py, and prints the answers by statement.
-- Usage: moontide lua results_queries.lua GENERATOR_FILE JSON
local moontide = require "moontide"
local testing = require "moontide.testing"

local generated, plan = dofile(arg[1]), moontide.json.decode(arg[2])

---@param omits? fun(sql: string, is_own: boolean): boolean
---@return table host
---@return table work
local function open(omits)
  local work = generated.generate(plan.seed, plan.count, plan.dialect, { "a", "O'Brien", "1.0" }, omits)
  for name, text in pairs(work.files) do
    local file = assert(io.open(name, "w"))
    file:write(text)
    file:close()
  end
  return testing.host { database = plan.database }, work
end

--- Version 0.5.0 loads no text for all databases that uses a keyed projection's decimal with places.
---@param sql string
---@param is_own boolean
---@return boolean
local function uses_stored_units(sql, is_own)
  return not is_own and sql:find "orders" and (sql:find "net" or sql:find "tax" or sql:find "rate") and true or false
end

local good, host, work = pcall(open)
if not good then
  if not tostring(host):find "whole number of its smallest unit" then error(host, 0) end
  host, work = open(uses_stored_units)
end
host:append("order", "-", work.events)
host:run()
local answers = {}
for i, query in ipairs(work.queries) do
  local args = {}
  for name, value in pairs(query.args) do args[#args + 1] = (", %s = %s"):format(name, value) end
  table.sort(args)
  answers[i] = { query.sql .. table.concat(args), generated.answer(host, query) }
end
io.stdout:write(moontide.json.encode(answers))
host:close()
