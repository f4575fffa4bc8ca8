--- Checks the table of moontide.query and copies it to the declaration. host/script/declare/declare_query.c checks the
-- parameters of the SQL, because that needs the dialect.
local take = require "moontide.declare_take"

local fail = take.fail

local KEYS = { "args", "reads", "sql", "fields", "max_rows", "time_limit" }
local RESERVED = { "wait", "timeout", "past_dead_letters", "partial_rows" } -- they share the URL with the arguments
local ROWS, ROWS_MAX, SQL_MAX, TIME_MAX = 1000, 100000, 65536, 60e6

local M = {}

---@param d table
---@param key string
---@param value any
---@return table[]
local function take_fields(d, key, value)
  if type(value) ~= "table" then
    fail(d, "%s is %s; it must be a table of names and types, such as { slug = t.text() }", key, take.describe(value))
  end
  local list, seen = take.fields(d, value, key), {}
  for _, field in ipairs(list) do
    if not take.is_identifier(field.name) then
      fail(d, "%s: %s is not a valid name (letters, digits and _, not starting with a digit, at most %d)", key,
        take.describe(field.name), take.IDENTIFIER_MAX)
    elseif seen[field.name:lower()] then
      fail(d, "%s: %s and %s differ only in case", key, seen[field.name:lower()], field.name)
    end
    seen[field.name:lower()] = field.name
  end
  return list
end

---@param d table
---@param key string
---@param text any
---@return string
local function take_text(d, key, text)
  if not take.is_text(text, SQL_MAX) then
    fail(d, "%s is %s; it must be a SELECT statement of at most %d characters", key, take.describe(text), SQL_MAX)
  end
  return text
end

---@param d table
---@param sql any
---@return string|table<string, string>
local function take_sql(d, sql)
  if type(sql) ~= "table" then return take_text(d, "sql", sql) end
  local texts = {}
  for _, dialect in ipairs(take.sorted_keys(sql)) do
    require("moontide.declare").check_dialect(dialect, function(message, ...) fail(d, "sql: " .. message, ...) end)
    texts[dialect] = take_text(d, "sql." .. dialect, sql[dialect])
  end
  return texts
end

---@param d table
---@param spec table
function M.build(d, spec)
  take.only(d, spec, KEYS)
  if not d.name:find "^%w[%w_.-]*$" then
    fail(d, "the name is part of a URL, so it must start with a letter or digit, and may also have _, . and -")
  end
  d.args = take_fields(d, "args", spec.args == nil and {} or spec.args)
  for _, arg in ipairs(d.args) do
    if take.contains(RESERVED, arg.name) then
      fail(d, "args.%s: every query already has an option with that name; choose another name", arg.name)
    elseif arg.inner then
      fail(d, "args.%s: an argument is one SQL value, so it cannot be a %s", arg.name, arg.type)
    end
  end
  d.fields = take_fields(d, "fields", spec.fields)
  if #d.fields == 0 then fail(d, "fields is empty; declare the columns that the query returns") end
  d.sql = take_sql(d, spec.sql)
  local is_empty = spec.reads == nil or type(spec.reads) == "table" and next(spec.reads) == nil
  d.reads = is_empty and {} or take.list(d, "reads", spec.reads)
  d.max_rows = spec.max_rows == nil and ROWS or take.range(d, "max_rows", spec.max_rows, 1, ROWS_MAX, true)
  d.time_limit = spec.time_limit == nil and 0 or take.duration(d, "time_limit", spec.time_limit)
  if spec.time_limit ~= nil and (d.time_limit <= 0 or d.time_limit > TIME_MAX) then
    fail(d, "time_limit must be more than 0 and at most 60s")
  end
end

---@param queries table[]
---@param consumers table[]
function M.check_all(queries, consumers)
  local projections = {}
  for _, d in ipairs(consumers) do
    if d.kind == "projection" or d.kind == "sql_projection" or d.kind == "listener" then
      projections[#projections + 1] = d.name
    end
  end
  for _, d in ipairs(queries) do
    for _, name in ipairs(d.reads) do
      if not take.contains(projections, name) then
        fail(d, 'reads: no projection is called "%s"%s', name, #projections > 0 and take.hint(name, projections) or "")
      end
    end
  end
end

return M
