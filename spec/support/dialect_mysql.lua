-- MariaDB or MySQL -- a private database on the server that MARIADB_URL names. Specs inspect it with libmariadb and
-- the mariadb client, in a session that quotes and concatenates as the host's does.
local connection = require "spec.support.connection"
local other_session = require "spec.support.other_session"
local process = require "spec.support.process"
local spare_schema = require "spec.support.spare_schema"

local Mysql = { name = "mysql", gap_free = true }
Mysql.__index = Mysql

local MODE = "SET sql_mode = 'STRICT_ALL_TABLES,ANSI_QUOTES,PIPES_AS_CONCAT,NO_BACKSLASH_ESCAPES',"
  .. " time_zone = '+00:00'"

local function decoded(text)
  return (text:gsub("%%(%x%x)", function(hex) return string.char(tonumber(hex, 16)) end))
end

-- The parts of the server's URL, as arguments for the mariadb client.
local function server_of(url)
  local user_part, host = url:match "^%w+://([^/?]*)@([^@/?]*)"
  if user_part == nil then user_part, host = "", url:match "^%w+://([^/?]*)" end
  local user, password = user_part:match "^([^:]*):?(.*)$"
  local name, port = host:match "^%[?([^%]]-)%]?:?(%d*)$"
  local words = { "--no-defaults", "--default-character-set=utf8mb4", "--init-command=" .. MODE, "--comments",
    "--batch" }
  local function add(option, value)
    if value ~= nil and value ~= "" then words[#words + 1] = option .. decoded(value) end
  end
  add("--user=", user)
  add("--host=", name)
  add("--port=", port)
  local socket = url:match "[?&]socket=([^&]*)"
  add("--socket=", socket)
  return words, decoded(password), { user = decoded(user), password = decoded(password),
    host = name, port = port, socket = socket and decoded(socket) }
end

--- translate(sql): converts the SQLite column types of a spec's own tables. None of their texts is longer than a key.
function Mysql.translate(sql)
  return (sql:gsub("INTEGER PRIMARY KEY AUTOINCREMENT", "BIGINT AUTO_INCREMENT PRIMARY KEY")
    :gsub("AS TEXT%)", "AS CHAR(255))"):gsub("%f[%w]TEXT%f[%W]", "VARCHAR(255)"):gsub("%f[%w]INTEGER%f[%W]", "BIGINT")
    :gsub("%f[%w]UUID%f[%W]", "CHAR(36)"):gsub("%) STRICT", ")"))
end

function Mysql.check()
  local url = os.getenv "MARIADB_URL"
  if url == nil or url == "" then
    error "MARIADB_URL names no server for the specs on mysql"
  end
  if os.execute "mariadb --version >/dev/null 2>&1" ~= 0 then
    error "the program mariadb is missing: specs look into the database with it"
  end
  if Mysql.version == nil then
    Mysql.version = assert(connection.mysql(select(3, server_of(url)), nil, "SELECT version()"))[1][1]
    Mysql.oracle = not Mysql.version:find "MariaDB" -- Oracle's MySQL
    Mysql.exact_collation = Mysql.oracle and "utf8mb4_0900_bin" or "utf8mb4_nopad_bin"
    Mysql.session_status = (Mysql.oracle and "performance" or "information") .. "_schema.session_status"
    if Mysql.oracle then
      Mysql.sql_dialect = "mysql8"
      Mysql.settings = Mysql.settings:gsub("information_schema", "performance_schema"):gsub("TX_", "TRANSACTION_")
    end
  end
end

function Mysql.at(folder, url)
  local words, password, server = server_of(url)
  return setmetatable({ folder = folder, words = words, password = password, server = server, url = url,
    database = url:match "^%w+://[^/]*/([^?]*)" }, Mysql)
end

local schema_of = {}

function schema_of.url(database)
  return (os.getenv "MARIADB_URL":gsub("^(%w+://[^/?]*)/?[^?]*", "%1/" .. database))
end

local function on_server(database, sql)
  return connection.mysql(select(3, server_of(os.getenv "MARIADB_URL")), database, sql)
end

-- The first column of each row.
local function list(database, sql)
  local rows = assert(on_server(database, sql))
  for i, row in ipairs(rows) do rows[i] = row[1] end
  return rows
end

function schema_of.run(database, sql)
  list(database, "SET foreign_key_checks = 0, lock_wait_timeout = 10;" .. sql)
end

function schema_of.create(database)
  list(nil, "DROP DATABASE IF EXISTS " .. database .. "; CREATE DATABASE " .. database)
end

function schema_of.drop(database)
  on_server(nil, "SET lock_wait_timeout = 1; DROP DATABASE IF EXISTS " .. database)
end

function schema_of.disconnect(database)
  local sessions = ("SELECT id FROM information_schema.processlist WHERE db = '%s'"):format(database)
  process.wait_until(function()
    local ids = list(nil, sessions)
    for _, id in ipairs(ids) do on_server(nil, "KILL " .. id) end
    return #ids == 0
  end, 10, "the end of the sessions of " .. database)
end

function schema_of.objects(database)
  return list(database, [[
    SELECT concat('DROP TRIGGER `', trigger_name, '`') FROM information_schema.triggers
     WHERE event_object_schema = DATABASE();
    SELECT concat('DROP ', replace(table_type, 'BASE ', ''), ' `', table_name, '`') FROM information_schema.tables
     WHERE table_schema = DATABASE();
    SELECT concat('DROP ', routine_type, ' `', routine_name, '`') FROM information_schema.routines
     WHERE routine_schema = DATABASE()]])
end

function schema_of.definition(database)
  local lines = list(database, [[
    SELECT concat_ws(' ', table_name, column_name, column_type, is_nullable, column_default, collation_name)
      FROM information_schema.columns WHERE table_schema = DATABASE();
    SELECT concat_ws(' ', table_name, index_name, non_unique, seq_in_index, column_name)
      FROM information_schema.statistics WHERE table_schema = DATABASE();
    SELECT concat_ws(' ', table_name, constraint_name) FROM information_schema.table_constraints
     WHERE table_schema = DATABASE();
    SELECT concat_ws(' ', table_name, engine, auto_increment) FROM information_schema.tables
     WHERE table_schema = DATABASE();
    SELECT concat_ws(' ', routine_name, routine_comment, crc32(routine_definition)) FROM information_schema.routines
     WHERE routine_schema = DATABASE();
    SELECT @@collation_database]])
  table.sort(lines)
  return table.concat(lines, "\n")
end

function schema_of.empty(database)
  schema_of.run(database, table.concat(list(database,
    "SELECT concat('DELETE FROM `', table_name, '`') FROM information_schema.tables WHERE table_schema = DATABASE()"),
    ";"))
end

local take_spare = spare_schema.new(schema_of)

function Mysql:create(folder, name)
  local database = take_spare(folder)
  if not database then
    database = "spec" .. folder.root:gsub("%W", "_") .. (name and name:gsub("%W", "_") or "")
    schema_of.create(database)
    folder:on_close(function() schema_of.drop(database) end)
  end
  local words, password, server = server_of(os.getenv "MARIADB_URL")
  return setmetatable({ folder = folder, database = database, words = words, password = password, server = server,
    url = schema_of.url(database) }, { __index = self })
end

function Mysql:run(database, sql, ...)
  local words = { unpack(self.words) }
  for _, word in ipairs { ... } do words[#words + 1] = word end
  words[#words + 1] = "--database=" .. database
  words[#words + 1] = { stdin = sql, env = { MYSQL_PWD = self.password } }
  local result = self.folder:exec("mariadb", unpack(words))
  if result.code ~= 0 then error(("%s\n%s"):format(result.err, sql), 3) end
  return result.out
end

local function rows_of(self, sql)
  local rows, problem = connection.mysql(self.server, self.database, MODE .. ";" .. sql)
  if rows == nil then error(("%s\n%s"):format(problem, sql), 3) end
  return rows
end

-- NULL is nil, whole numbers are numbers.
local function field_of(text)
  if text and text:match "^-?%d+$" and #text < 16 then return tonumber(text) end
  return text or nil
end

function Mysql:query(sql)
  local found, rows = rows_of(self, sql), {}
  for number, cells in ipairs(found) do
    rows[number] = {}
    for i, name in ipairs(found.names) do rows[number][name] = field_of(cells[i]) end
  end
  return rows
end

function Mysql:value(sql)
  if sql:find "DELIMITER" then return self:run(self.database, sql) end -- a command of the client
  local lines = {}
  for number, cells in ipairs(rows_of(self, sql)) do
    for i = 1, #cells do cells[i] = cells[i] or "" end
    lines[number] = table.concat(cells, "|")
  end
  return table.concat(lines, "\n")
end

Mysql.execute = Mysql.value

--- client(sql): runs it with the client in the server's default SQL mode, as a user would.
function Mysql:client(sql)
  self:run(self.database, sql, "--init-command=SET sql_mode = DEFAULT", "--comments")
end

function Mysql:command(sql)
  self:run(self.database, sql .. "\n;;;;\n", "--delimiter=;;;;")
end

function Mysql:hold(sql)
  local words = { "MYSQL_PWD=" .. process.quote(self.password), "mariadb" }
  for _, word in ipairs(self.words) do words[#words + 1] = process.quote(word) end
  words[#words + 1] = "--unbuffered --skip-column-names " .. self.database
  local held = other_session(self, table.concat(words, " "),
    "SELECT concat('session ', connection_id());\n" .. sql:gsub("BEGIN %u+", "BEGIN"), "\\q")
  function held.blocks()
    if self.oracle then
      return self:value(([[SELECT count(*) FROM performance_schema.data_lock_waits w
        JOIN performance_schema.threads t ON t.thread_id = w.blocking_thread_id WHERE t.processlist_id = %s]]):format(
        held.said():match "session (%d+)")) ~= "0"
    end
    process.pause(150) -- InnoDB refreshes this table only after 100 ms without a read
    return self:value(([[SELECT count(*) FROM information_schema.innodb_lock_waits w
      JOIN information_schema.innodb_trx t ON t.trx_id = w.blocking_trx_id WHERE t.trx_mysql_thread_id = %s]]):format(
      held.said():match "session (%d+)")) ~= "0"
  end
  return held
end

--- kill_user(name): ends the user's sessions. MySQL has no KILL USER.
function Mysql:kill_user(name)
  local sessions = self:query(("SELECT id AS id FROM information_schema.processlist WHERE user = '%s'"):format(name))
  assert(#sessions > 0, name .. " has no session")
  for _, session in ipairs(sessions) do
    local killed, problem = pcall(self.execute, self, "KILL " .. session.id)
    assert(killed or problem:find "ERROR 1094", problem) -- the client may have closed it
  end
end

function Mysql:hold_snapshot()
  return self:hold "START TRANSACTION WITH CONSISTENT SNAPSHOT; SELECT count(*) FROM EVENT_STORE;"
end

function Mysql.ddl(_, sql)
  return Mysql.translate(sql)
end

function Mysql.moment(_, time)
  return (time:gsub("T", " "):gsub("Z$", ""))
end

function Mysql:made()
  return #self:tables() > 0
end

function Mysql:wipe()
  self:run("", ("DROP DATABASE %s; CREATE DATABASE %s"):format(self.database, self.database))
end

function Mysql:set_counter(position)
  self:execute("UPDATE EVENT_STORE_GLOBAL_POSITION SET val = " .. position)
end

function Mysql:drop_counter()
  self:execute "DELETE FROM EVENT_STORE_GLOBAL_POSITION"
end

function Mysql:shape()
  local shape = self:query [[
    SELECT routine_name, parameter_style, routine_definition FROM information_schema.routines
     WHERE routine_schema = DATABASE() ORDER BY routine_name]]
  for _, name in ipairs(self:tables()) do
    shape[#shape + 1] = self:value(("SHOW CREATE TABLE %q"):format(name))
  end
  return shape
end

function Mysql.hex(_, column)
  return ("hex(%s)"):format(column)
end

--- lock_for_writers(): blocks appends until it is released.
function Mysql:lock_for_writers()
  return self:hold "BEGIN; SELECT val FROM EVENT_STORE_GLOBAL_POSITION FOR UPDATE;"
end

function Mysql:tables()
  local names = {}
  for name in self:value("SELECT table_name FROM information_schema.tables WHERE table_schema = DATABASE()"
      .. " AND table_type = 'BASE TABLE' ORDER BY BINARY table_name"):gmatch "[^\n]+" do
    names[#names + 1] = name
  end
  return names
end

function Mysql:intact()
  for _, name in ipairs(self:tables()) do
    local answer = self:value(("CHECK TABLE %q"):format(name))
    if not answer:find "status|OK" then error(answer, 2) end
  end
  return true
end

return Mysql
