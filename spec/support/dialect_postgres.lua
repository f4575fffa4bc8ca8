-- PostgreSQL -- a private schema on the server that POSTGRES_URL names. Specs inspect it with libpq and psql.
local connection = require "spec.support.connection"
local json = require("moontide").json
local other_session = require "spec.support.other_session"
local process = require "spec.support.process"
local spare_schema = require "spec.support.spare_schema"

local Postgres = { name = "postgres", gap_free = false }
Postgres.__index = Postgres

local function server(variable)
  local url = os.getenv(variable)
  if url == nil or url == "" then error(variable .. " must name a server for the specs") end
  return url
end

function Postgres.check()
  server "POSTGRES_URL"
  if os.execute "psql --version >/dev/null 2>&1" ~= 0 then
    error "the program psql is missing: specs look into the database with it"
  end
end

-- Statements that leave no state in a session and may run in a transaction.
local PLAIN = { "SELECT", "WITH", "INSERT", "UPDATE", "DELETE", "%u+ TABLE", "%u+ SCHEMA" }

local function is_plain(sql)
  if sql:find ";%s*%S" or sql:find "nextval" then return false end -- a session caches sequence values
  for _, start in ipairs(PLAIN) do
    if sql:find("^%s*" .. start) then return true end
  end
  return false
end

--- psql(folder, url, sql): its result.
local function psql(folder, url, sql)
  if is_plain(sql) then
    local out, err = connection.postgres(url, sql)
    return { code = out and 0 or 1, out = out and out .. "\n", err = err }
  end
  connection.close()
  return folder:exec("psql", url, "-XqAtb", "-v", "ON_ERROR_STOP=1", { stdin = sql })
end

local schemas = 0

function Postgres.at(folder, url)
  return setmetatable({ folder = folder, schema = "public", database = url:match "^%w+://[^/]*/([^?]*)", url = url },
    Postgres)
end

local function new_name(folder)
  schemas = schemas + 1
  return ("spec_%s_%d"):format(folder.root:match "(%w+)$" or "x", schemas):lower()
end

local schema_of = {}

function schema_of.url(schema)
  local url = server "POSTGRES_URL"
  return ("%s%soptions=-csearch_path%%3D%s"):format(url, url:find "?" and "&" or "?", schema)
end

function schema_of.run(schema, sql)
  return assert(connection.postgres(schema_of.url(schema), sql))
end

function schema_of.create(schema)
  schema_of.run(schema, "CREATE SCHEMA " .. schema)
end

function schema_of.drop(schema)
  connection.postgres(schema_of.url(schema), ("SET LOCAL lock_timeout = '1s'; DROP SCHEMA %s CASCADE"):format(schema))
end

function schema_of.disconnect(schema)
  schema_of.run(schema, [[SELECT pg_terminate_backend(pid, 10000) FROM pg_stat_activity
    WHERE backend_type = 'client backend' AND pid <> pg_backend_pid()]])
end

function schema_of.objects(schema)
  local statements = {}
  for line in schema_of.run(schema, [[
      SELECT format('DROP %s IF EXISTS %s CASCADE', o.type, o.identity)
        FROM pg_depend, pg_identify_object(classid, objid, 0) o
       WHERE refclassid = 'pg_namespace'::regclass AND refobjid = current_schema()::regnamespace]]):gmatch "[^\n]+" do
    statements[#statements + 1] = line
  end
  return statements
end

-- DDL writes a new version of a row of the catalog.
function schema_of.definition(schema)
  return schema_of.run(schema, [[
    WITH n AS (SELECT oid, xmin AS made FROM pg_namespace WHERE nspname = current_schema()),
         c AS (SELECT oid, xmin AS made FROM pg_class WHERE relnamespace = (SELECT oid FROM n))
    SELECT count(*), sum(made::text::bigint) FROM (
      SELECT made FROM n UNION ALL SELECT made FROM c
      UNION ALL SELECT xmin FROM pg_proc WHERE pronamespace = (SELECT oid FROM n)
      UNION ALL SELECT xmin FROM pg_constraint WHERE connamespace = (SELECT oid FROM n)
      UNION ALL SELECT xmin FROM pg_attribute WHERE attrelid = ANY (ARRAY(SELECT oid FROM c))
      UNION ALL SELECT xmin FROM pg_trigger WHERE tgrelid IN (SELECT oid FROM c)
      UNION ALL SELECT xmin FROM pg_policy WHERE polrelid IN (SELECT oid FROM c)
      UNION ALL SELECT xmin FROM pg_sequence WHERE seqrelid IN (SELECT oid FROM c)) AS versions]])
end

function schema_of.empty(schema)
  schema_of.run(schema, "SET LOCAL session_replication_role = replica;" .. schema_of.run(schema, [[
    SELECT format(CASE relkind WHEN 'r' THEN 'DELETE FROM %I;' ELSE 'SELECT setval(%L, 1, false);' END, relname)
      FROM pg_class WHERE relnamespace = current_schema()::regnamespace
       AND relkind IN ('r', 'S') AND pg_relation_size(oid) > 0]]))
end

local take_spare = spare_schema.new(schema_of)

function Postgres:create(folder, name)
  folder:on_close(connection.close)
  local schema = take_spare(folder)
  if not schema then
    schema = new_name(folder)
    schema_of.create(schema)
    folder:on_close(function() schema_of.drop(schema) end)
  end
  return setmetatable({ folder = folder, path = name, schema = schema, url = schema_of.url(schema) },
    { __index = self })
end

--- create_alone(folder): a whole database instead of a schema, for rules about other sessions in it.
function Postgres.create_alone(_, folder)
  local server_url = server "POSTGRES_URL"
  local name = new_name(folder)
  local result = psql(folder, server_url, ("CREATE DATABASE %s;"):format(name))
  if result.code ~= 0 then error(result.err, 2) end
  folder:on_close(function()
    os.execute(("psql %s -Xq -c 'DROP DATABASE %s WITH (FORCE)'"):format(process.quote(server_url), name))
  end)
  return Postgres.at(folder, (server_url:gsub("^(%w+://[^/?]*)/?[^?]*", "%1/" .. name)))
end

function Postgres:query(sql)
  sql = sql:gsub(";%s*$", "")
  local result = psql(self.folder, self.url, ("SELECT coalesce(json_agg(q), '[]') FROM (%s) AS q;"):format(sql))
  if result.code ~= 0 then error(("%s\n%s"):format(result.err, sql), 2) end
  return json.decode(result.out)
end

function Postgres:value(sql)
  local result = psql(self.folder, self.url, sql)
  if result.code ~= 0 then error(("%s\n%s"):format(result.err, sql), 2) end
  return (result.out:gsub("\n$", ""))
end

Postgres.execute = Postgres.value

Postgres.client = Postgres.value

function Postgres:command(sql)
  local result = self.folder:exec("psql", self.url, "-XqAtb", "-v", "ON_ERROR_STOP=1", "-c", sql)
  if result.code ~= 0 then error(("%s\n%s"):format(result.err, sql), 2) end
end

function Postgres:hold(sql)
  local held = other_session(self, ("psql %s -XqAtb -v ON_ERROR_STOP=1"):format(process.quote(self.url)),
    "SELECT 'session ' || pg_backend_pid();\n" .. sql:gsub("BEGIN IMMEDIATE", "BEGIN"), "\\q")
  --- blocks(): whether some other session waits for it.
  function held.blocks()
    return self:value(("SELECT count(*) FROM pg_stat_activity WHERE %s = ANY (pg_blocking_pids(pid))"):format(
      held.said():match "session (%d+)")) ~= "0"
  end
  return held
end

function Postgres:hold_snapshot()
  return self:hold "BEGIN ISOLATION LEVEL REPEATABLE READ READ ONLY; SELECT count(*) FROM EVENT_STORE;"
end

function Postgres.translate(sql)
  return (sql:gsub("INTEGER PRIMARY KEY AUTOINCREMENT", "BIGINT GENERATED ALWAYS AS IDENTITY PRIMARY KEY")
    :gsub("%) STRICT", ")"):gsub("%f[%w]INTEGER%f[%W]", "BIGINT"):gsub("message_id TEXT", "message_id UUID"))
end

function Postgres.ddl(_, sql)
  return Postgres.translate(sql)
end

function Postgres:made()
  return #self:tables() > 0
end

function Postgres:wipe()
  self:execute(("SET client_min_messages = error; DROP SCHEMA %s CASCADE; CREATE SCHEMA %s"):format(
    self.schema, self.schema))
end

function Postgres:set_counter(position)
  self:value(("SELECT setval('EVENT_STORE_GLOBAL_POSITION', %d)"):format(position))
end

function Postgres:drop_counter()
  self:execute "DROP SEQUENCE EVENT_STORE_GLOBAL_POSITION"
end

function Postgres:shape()
  local result = self.folder:exec("pg_dump", self.url, "--schema-only", "--schema=" .. self.schema)
  if result.code ~= 0 then error(result.err, 2) end
  return (result.out:gsub(self.schema, "spec"):gsub("\\%l*restrict %w+", ""))
end

function Postgres.hex(_, column)
  return ("upper(encode(convert_to(%s::text, 'UTF8'), 'hex'))"):format(column)
end

function Postgres.moment(_, time)
  return time
end

function Postgres:lock_for_writers()
  local tables = {}
  for i, row in ipairs(self:query [[
      SELECT relname AS name FROM pg_class
       WHERE relkind = 'r' AND relnamespace = current_schema()::regnamespace]]) do
    tables[i] = row.name
  end
  return self:hold(("BEGIN; LOCK TABLE %s IN EXCLUSIVE MODE;"):format(table.concat(tables, ", ")))
end

--- tables(): in upper case, as the configuration names them; sequences stand
-- for counter tables.
function Postgres:tables()
  local names = {}
  for i, row in ipairs(self:query [[
      SELECT upper(relname) AS name FROM pg_class
       WHERE relkind IN ('r', 'S') AND relnamespace = current_schema()::regnamespace ORDER BY 1]]) do
    names[i] = row.name
  end
  return names
end

function Postgres.intact()
  return true
end

-- PostgreSQL behind pgbouncer in transaction mode (POOLED_URL), which takes no
-- `options`: a database of the spec instead of a schema.
local Pooled = setmetatable({ configuration = "prepare = false, " }, { __index = Postgres })
Pooled.__index = Pooled

function Pooled.check()
  server "POOLED_URL"
  Postgres.check()
end

function Pooled:create(folder, name)
  local server_url = server "POSTGRES_URL"
  local database = new_name(folder)
  local result = psql(folder, server_url, ("CREATE DATABASE %s;"):format(database))
  if result.code ~= 0 then error(result.err, 2) end
  folder:on_close(function()
    os.execute(("psql %s -Xq -c 'DROP DATABASE %s WITH (FORCE)'"):format(process.quote(server_url), database))
  end)
  local function of(url)
    return (url:gsub("/[^/]*$", "/" .. database))
  end
  return setmetatable({ folder = folder, path = name, schema = "public", url = of(server "POOLED_URL"),
    direct = of(server_url) }, { __index = self })
end

return { postgres = Postgres, pooled = Pooled }
