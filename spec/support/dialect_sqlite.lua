-- SQLite -- a file in the spec's folder. Specs inspect it with libsqlite3 and the sqlite3 program.
local connection = require "spec.support.connection"
local json = require("moontide").json
local lfs = require "lfs"
local other_session = require "spec.support.other_session"
local process = require "spec.support.process"

local NULL = json.decode "null"

local Sqlite = {
  name = "sqlite",
  gap_free = true, -- a rolled-back position is reused
}
Sqlite.__index = Sqlite

function Sqlite.check()
  if os.execute "sqlite3 -version >/dev/null 2>&1" ~= 0 then
    error "the program sqlite3 is missing: specs look into the database with it"
  end
end

--- A new database in this folder (a spec.support.folder). The program under test creates the file.
function Sqlite:create(folder, name)
  local path = folder:file(name or "moontide.db")
  return setmetatable({ folder = folder, path = path, url = "sqlite:" .. path }, { __index = self })
end

local function rows_of(self, sql)
  local rows, problem = connection.sqlite(self.path, sql)
  if rows == nil then error(("%s\n%s"):format(problem, sql), 3) end
  return rows
end

--- query(sql): the rows, each a table by column.
function Sqlite:query(sql)
  local rows = {}
  for number, cells in ipairs(rows_of(self, sql)) do
    rows[number] = {}
    for _, cell in ipairs(cells) do
      local integer = cell.number and cell.text:find "^-?%d+$" and json.decode(cell.text) -- exact beyond 53 bits
      rows[number][cell.name] = integer or cell.number or cell.text or NULL
    end
  end
  return rows
end

--- client(sql): runs it with the sqlite3 program, as a user would.
function Sqlite:client(sql)
  local result = self.folder:exec("sqlite3", "-batch", "-bail", "-cmd", ".timeout 10000", self.path, { stdin = sql })
  if result.code ~= 0 then error(("%s\n%s"):format(result.err, sql), 2) end
  return (result.out:gsub("\n$", ""))
end

--- value(sql): the rows as the sqlite3 program prints them.
function Sqlite:value(sql)
  if ("\n" .. sql):find "\n%s*%.%l" or sql:find "generate_series" then return self:client(sql) end -- not in the library
  local lines = {}
  for number, cells in ipairs(rows_of(self, sql)) do
    for i, cell in ipairs(cells) do cells[i] = cell.text or "" end
    lines[number] = table.concat(cells, "|")
  end
  return table.concat(lines, "\n")
end

Sqlite.execute = Sqlite.value

--- command(sql): sends one statement unchanged, as a driver does, without a client's splitting at semicolons.
Sqlite.command = Sqlite.value

--- hold(sql): another session that ran this and keeps its locks until
-- release() is called on the result, or commit().
function Sqlite:hold(sql)
  return other_session(self, "sqlite3 -batch -bail " .. process.quote(self.path), ".timeout 10000\n" .. sql, ".quit")
end

--- hold_snapshot(): another session with a long-running read.
function Sqlite:hold_snapshot()
  return self:hold "BEGIN; SELECT count(*) FROM EVENT_STORE;"
end

--- translate(sql): converts the types of a spec's own tables (SQLite's, plus UUID) to this dialect.
function Sqlite.translate(sql)
  return (sql:gsub("%f[%w]UUID%f[%W]", "TEXT"))
end

--- ddl(sql): converts a spec's SQL, written for SQLite, to this dialect.
function Sqlite.ddl(_, sql)
  return Sqlite.translate(sql)
end

--- made(): whether the database exists.
function Sqlite:made()
  return lfs.attributes(self.path) ~= nil
end

--- wipe(): returns to the state after create().
function Sqlite:wipe()
  for _, ending in ipairs { "", "-wal", "-shm" } do os.remove(self.path .. ending) end
end

--- set_counter(position), drop_counter(): change the event store's counter, as a restore or a mistake would.
function Sqlite:set_counter(position)
  self:execute("UPDATE EVENT_STORE_GLOBAL_POSITION SET val = " .. position)
end

function Sqlite:drop_counter()
  self:execute "DELETE FROM EVENT_STORE_GLOBAL_POSITION"
end

--- shape(): the whole schema, in a form that can be compared with another database's.
function Sqlite:shape()
  return self:query "SELECT name, sql FROM sqlite_schema WHERE sql IS NOT NULL ORDER BY name"
end

--- hex(column): an expression for the bytes of a text as hexadecimal digits.
function Sqlite.hex(_, column)
  return ("hex(%s)"):format(column)
end

--- moment(time): converts an RFC 3339 time in UTC to this database's format.
function Sqlite.moment(_, time)
  return time
end

--- lock_for_writers(): simulates another program's long write.
function Sqlite:lock_for_writers()
  return self:hold "BEGIN EXCLUSIVE;"
end

--- tables(): the names of all tables, sorted.
function Sqlite:tables()
  local names = {}
  for i, row in ipairs(self:query [[
      SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite!_%' ESCAPE '!' ORDER BY name]]) do
    names[i] = row.name
  end
  return names
end

--- intact(): raises unless the integrity check passes.
function Sqlite:intact()
  local answer = self:value "PRAGMA integrity_check"
  if answer ~= "ok" then error(answer, 2) end
  return true
end

return Sqlite
