-- Runs SQL through the databases' libraries. Starting psql, mariadb or sqlite3 for
-- each query would cost more than most specs do.
local ffi = require "ffi"

ffi.cdef [[
  void *PQconnectdb(const char *url);
  void PQfinish(void *conn);
  int PQstatus(void *conn);
  const char *PQerrorMessage(void *conn);
  void *PQexec(void *conn, const char *sql);
  int PQresultStatus(void *result);
  int PQntuples(void *result);
  int PQnfields(void *result);
  const char *PQgetvalue(void *result, int row, int column);
  void PQclear(void *result);

  void *mysql_init(void *conn);
  void *mysql_real_connect(void *conn, const char *host, const char *user, const char *password,
    const char *database, unsigned port, const char *socket, unsigned long flags);
  void mysql_close(void *conn);
  unsigned mysql_errno(void *conn);
  const char *mysql_sqlstate(void *conn);
  const char *mysql_error(void *conn);
  int mysql_options(void *conn, int option, const void *value);
  int mysql_real_query(void *conn, const char *sql, unsigned long length);
  int mysql_next_result(void *conn);
  void *mysql_store_result(void *conn);
  unsigned mysql_num_fields(void *result);
  const char **mysql_fetch_field_direct(void *result, unsigned column); /* the name is its first member */
  const char **mysql_fetch_row(void *result);
  unsigned long *mysql_fetch_lengths(void *result);
  void mysql_free_result(void *result);

  int sqlite3_open(const char *path, void **conn);
  int sqlite3_close(void *conn);
  int sqlite3_busy_timeout(void *conn, int ms);
  const char *sqlite3_errmsg(void *conn);
  int sqlite3_prepare_v2(void *conn, const char *sql, int length, void **statement, const char **rest);
  int sqlite3_step(void *statement);
  int sqlite3_finalize(void *statement);
  int sqlite3_column_count(void *statement);
  const char *sqlite3_column_name(void *statement, int column);
  int sqlite3_column_type(void *statement, int column);
  double sqlite3_column_double(void *statement, int column);
  const char *sqlite3_column_text(void *statement, int column);
  int sqlite3_column_bytes(void *statement, int column);
]]

local pq, my, lite = ffi.load "libpq.so.5", ffi.load "libmariadb.so.3", ffi.load "libsqlite3.so.0"
local SQLITE_ROW, SQLITE_DONE, SQLITE_FLOAT = 100, 101, 2
local CONNECTION_OK, PGRES_TUPLES_OK = 0, 2
local MYSQL_SET_CHARSET_NAME, MYSQL_OPT_READ_TIMEOUT, CLIENT_MULTI_STATEMENTS = 7, 11, 0x10000
local TIME_LIMIT = 120 -- seconds

local connection = {}

-- Only one PostgreSQL session is kept, so a spec that lists sessions sees no
-- other session of the harness.
local kept, kept_url

function connection.close()
  if kept then pq.PQfinish(kept) end
  kept, kept_url = nil, nil
end

local function session(url)
  if kept_url == url then
    pq.PQclear(pq.PQexec(kept, "")) -- specs terminate sessions and crash servers
    if pq.PQstatus(kept) == CONNECTION_OK then return kept end
  end
  connection.close()
  kept, kept_url = pq.PQconnectdb(url), url
  return kept
end

--- postgres(url, sql): the rows of one statement as `psql -At` prints them, or
-- nil and the error.
function connection.postgres(url, sql)
  local conn = session(url)
  if pq.PQstatus(conn) ~= CONNECTION_OK then return nil, ffi.string(pq.PQerrorMessage(conn)) end
  local result = pq.PQexec(conn,
    ("SET LOCAL client_min_messages = error; SET LOCAL statement_timeout = '%ds'; %s"):format(TIME_LIMIT, sql))
  local failed, lines = pq.PQresultStatus(result) > PGRES_TUPLES_OK, {}
  for row = 1, pq.PQntuples(result) do
    local cells = {}
    for column = 1, pq.PQnfields(result) do cells[column] = ffi.string(pq.PQgetvalue(result, row - 1, column - 1)) end
    lines[row] = table.concat(cells, "|")
  end
  pq.PQclear(result)
  if failed then return nil, ffi.string(pq.PQerrorMessage(conn)) end
  return table.concat(lines, "\n")
end

local function add_rows(rows, result)
  rows.names = {}
  for i = 1, my.mysql_num_fields(result) do
    rows.names[i] = ffi.string(my.mysql_fetch_field_direct(result, i - 1)[0])
  end
  while true do
    local cells = my.mysql_fetch_row(result)
    if cells == nil then break end
    local lengths, row = my.mysql_fetch_lengths(result), {}
    for i = 1, #rows.names do row[i] = cells[i - 1] ~= nil and ffi.string(cells[i - 1], lengths[i - 1]) end
    rows[#rows + 1] = row
  end
  my.mysql_free_result(result)
end

--- mysql(server, database, sql): runs statements in a new session. Returns their
-- rows (NULL is false) with the column `names`, or nil and the error.
function connection.mysql(server, database, sql)
  local conn, rows = my.mysql_init(nil), {}
  my.mysql_options(conn, MYSQL_SET_CHARSET_NAME, "utf8mb4")
  my.mysql_options(conn, MYSQL_OPT_READ_TIMEOUT, ffi.new("unsigned[1]", TIME_LIMIT))
  local more = my.mysql_real_connect(conn, server.host, server.user, server.password, database,
    tonumber(server.port) or 0, server.socket, CLIENT_MULTI_STATEMENTS) ~= nil
    and my.mysql_real_query(conn, sql, #sql) == 0
  while more do
    local result = my.mysql_store_result(conn)
    if result ~= nil then add_rows(rows, result) end
    more = my.mysql_errno(conn) == 0 and my.mysql_next_result(conn) == 0
  end
  local problem = my.mysql_errno(conn) ~= 0 and ("ERROR %d (%s): %s"):format(my.mysql_errno(conn),
    ffi.string(my.mysql_sqlstate(conn)), ffi.string(my.mysql_error(conn)))
  my.mysql_close(conn)
  if problem then return nil, problem end
  return rows
end

local function sqlite_row(statement)
  local row = {}
  for i = 0, lite.sqlite3_column_count(statement) - 1 do
    local cell = { name = ffi.string(lite.sqlite3_column_name(statement, i)) }
    if lite.sqlite3_column_type(statement, i) <= SQLITE_FLOAT then
      cell.number = lite.sqlite3_column_double(statement, i)
    end
    local text = lite.sqlite3_column_text(statement, i)
    if text ~= nil then cell.text = ffi.string(text, lite.sqlite3_column_bytes(statement, i)) end
    row[i + 1] = cell
  end
  return row
end

--- sqlite(path, sql): runs statements in a new session. Returns their rows, or nil and the error. A cell has a `name`,
--- a `text` unless it is NULL, and a `number` if it is one.
function connection.sqlite(path, sql)
  local conn, statement, rest = ffi.new "void *[1]", ffi.new "void *[1]", ffi.new("const char *[1]", { sql })
  local rows, good = {}, lite.sqlite3_open(path, conn) == 0
  lite.sqlite3_busy_timeout(conn[0], TIME_LIMIT * 1000)
  while good and rest[0][0] ~= 0 do
    good = lite.sqlite3_prepare_v2(conn[0], rest[0], -1, statement, rest) == 0
    if good and statement[0] ~= nil then
      local result = lite.sqlite3_step(statement[0])
      while result == SQLITE_ROW do
        rows[#rows + 1] = sqlite_row(statement[0])
        result = lite.sqlite3_step(statement[0])
      end
      good = lite.sqlite3_finalize(statement[0]) == 0 and result == SQLITE_DONE
    end
  end
  local problem = not good and ffi.string(lite.sqlite3_errmsg(conn[0]))
  lite.sqlite3_close(conn[0])
  if problem then return nil, problem end
  return rows
end

return connection
