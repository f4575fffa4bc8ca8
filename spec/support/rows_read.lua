-- The rows and index entries that PostgreSQL or MariaDB reads from each table of an application.
local process = require "spec.support.process"

local rows_read = {}

local COUNTS = {
  postgres = [[SELECT relname AS name, seq_tup_read + (SELECT coalesce(sum(idx_tup_read), 0)
      FROM pg_stat_user_indexes WHERE relid = t.relid) AS n
    FROM pg_stat_user_tables AS t WHERE schemaname = current_schema()]],
  mysql = [[SELECT table_name AS name, rows_read AS n FROM information_schema.table_statistics
    WHERE table_schema = database()]],
}

-- A session of PostgreSQL reports its counts when it ends.
local function await_sessions(app)
  process.wait_until(function()
    return tonumber(app.db:value [[SELECT count(*) FROM pg_stat_activity
      WHERE datname = current_database() AND application_name LIKE 'moontide%']]) == 0
  end, 20, function() return "the end of the program's sessions" end)
end

local function counts(app)
  if app.db.name == "postgres" then await_sessions(app) end
  local found = {}
  for _, row in ipairs(app.db:query(COUNTS[app.db.name])) do
    found[(row[1] or row.name):lower()] = tonumber(row[2] or row.n)
  end
  return found
end

local function tables(app)
  local names = {}
  for _, row in ipairs(app.db:query(("SELECT table_name AS name FROM information_schema.tables "
    .. "WHERE table_type = 'BASE TABLE' AND table_schema = %s")
    :format(app.db.name == "postgres" and "current_schema()" or "database()"))) do
    names[#names + 1] = row[1] or row.name
  end
  return names
end

--- analyze(app): updates the statistics, as a server does by itself after a while.
function rows_read.analyze(app)
  local verb = app.db.name == "postgres" and "VACUUM ANALYZE " or "ANALYZE TABLE "
  app.db:command(verb .. table.concat(tables(app), ", "))
end

--- size(app, name): the rows of a table, whose name is in lower case.
function rows_read.size(app, name)
  for _, spelled in ipairs(tables(app)) do
    if spelled:lower() == name then return app:count(spelled) end
  end
end

--- during(app, fn): the rows read while fn runs, by table name in lower case. Tables without reads are absent.
function rows_read.during(app, fn)
  if app.db.name == "mysql" then app.db:command "SET GLOBAL userstat = 1" end
  local before = counts(app)
  fn()
  local read = {}
  for name, n in pairs(counts(app)) do
    read[name] = n > (before[name] or 0) and n - (before[name] or 0) or nil
  end
  return read
end

return rows_read
