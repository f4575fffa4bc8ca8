-- A session on H2 or HSQLDB. Starting a JVM for each query would cost more than most specs do, so it calls the
-- database layer of the program that runs the specs.
local ffi = require "ffi"

ffi.cdef [[
  struct spec_text { const char *data; size_t len; };
  struct spec_options { const char *url; int64_t busy_timeout; bool create, read_only, foreign;
    const void *host_tables; bool no_prepare; int64_t silence; char rest[64]; };
  struct spec_sql { struct spec_text text; uint64_t hash; int origin; char rest[32]; };
  struct spec_diag { int status; char message[2048], rest[256]; };
  struct spec_value { int type; union { int64_t number; const void *items; } as; size_t count; };
  struct spec_statement { const struct spec_sql *sql; int name; const void *params; size_t count; };
  int db_open(const struct spec_options *options, void **db, struct spec_diag *diag);
  void db_close(void *db);
  int db_begin(void *db, struct spec_diag *diag);
  int db_begin_read(void *db, struct spec_diag *diag);
  int db_commit(void *db, int64_t *tag, struct spec_diag *diag);
  void db_rollback(void *db);
  int db_query(void *db, struct spec_statement statement, void **rows, struct spec_diag *diag);
  int db_next(void *rows, bool *more, struct spec_diag *diag);
  void db_rows_close(void *rows);
  size_t db_columns(void *rows);
  const char *db_column_name(void *rows, size_t column);
  int db_column_type(void *rows, size_t column);
  int64_t db_get_int64(void *rows, size_t column);
  double db_get_double(void *rows, size_t column);
  int64_t db_get_timestamp(void *rows, size_t column);
  struct spec_text db_get_text(void *rows, size_t column);
  void clock_format(int64_t time, char *out);
  void db_url_share_bridge(void);
]]
local C = ffi.C
local PERSON, NULL, INT64, DOUBLE, BOOL, TIMESTAMP = 1, 0, 1, 2, 3, 7

local Session = {}
Session.__index = Session

local jdbc_session = {}

local diag = ffi.new "struct spec_diag"

local function check(status, sql)
  if status ~= 0 then error(("%s\n%s"):format(ffi.string(diag.message), sql), 0) end
end

--- open(url[, silence]): a session that ignores unsafe settings. The programs that specs start share its bridge.
function jdbc_session.open(url, silence)
  C.db_url_share_bridge()
  local db = ffi.new "void *[1]"
  local options = { url = url, busy_timeout = 10e6, foreign = true, silence = (silence or 0) * 1e6 }
  check(C.db_open(ffi.new("struct spec_options", options), db, diag), url)
  return setmetatable({ db = db[0] }, Session)
end

function Session:close() C.db_close(self.db) end
function Session:begin(write) check((write and C.db_begin or C.db_begin_read)(self.db, diag), "BEGIN") end
function Session:commit() check(C.db_commit(self.db, nil, diag), "COMMIT") end
function Session:rollback() C.db_rollback(self.db) end

local function text_of(rows, i)
  local kind = C.db_column_type(rows, i)
  if kind == NULL then return false end
  if kind == INT64 or kind == BOOL then return (tostring(C.db_get_int64(rows, i)):gsub("LL$", "")) end
  if kind == DOUBLE then return tostring(C.db_get_double(rows, i)) end
  if kind == TIMESTAMP then
    local out = ffi.new "char[28]"
    C.clock_format(C.db_get_timestamp(rows, i), out)
    return ffi.string(out)
  end
  local text = C.db_get_text(rows, i)
  text = ffi.string(text.data, text.len)
  if not text:find "^as hex:" then return text end
  return (text:sub(#"as hex:" + 1):gsub(".", function(byte) return ("%02X"):format(byte:byte()) end))
end

local ID = "00000000-0000-7000-8000-000000000001"
local IDS, NUMBERS = ffi.new("struct spec_text[1]", { { ID, #ID } }), ffi.new("int64_t[1]", 1)
local SAMPLES = {
  null = { NULL }, integer = { INT64, { 1 } }, boolean = { BOOL, { 1 } }, time = { TIMESTAMP, { 1 } },
  text = { 4, { items = ID }, #ID }, integers = { 9, { items = NUMBERS }, 1 }, texts = { 10, { items = IDS }, 1 },
}

--- run(sql[, types]): the rows of the last statement, as lists of texts with false for NULL, and their `names`. Each
--- parameter gets a sample of its type.
function Session:run(sql, types)
  local count = #(types or {})
  local params = ffi.new("struct spec_value[?]", count + 1)
  for i = 1, count do params[i - 1] = ffi.new("struct spec_value", SAMPLES[types[i]]) end
  local opened, more = ffi.new "void *[1]", ffi.new "bool[1]"
  local statement = ffi.new("struct spec_sql", { text = { sql, #sql }, origin = PERSON })
  check(C.db_query(self.db, { sql = statement, params = params, count = count }, opened, diag), sql)
  local rows, found = opened[0], { names = {} }
  for i = 1, tonumber(C.db_columns(rows)) do found.names[i] = ffi.string(C.db_column_name(rows, i - 1)) end
  while C.db_next(rows, more, diag) == 0 and more[0] do
    local cells = {}
    for i = 1, #found.names do cells[i] = text_of(rows, i - 1) end
    found[#found + 1] = cells
  end
  C.db_rows_close(rows)
  return found
end

return jdbc_session
