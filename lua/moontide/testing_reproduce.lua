-- Restores the state in an exported dead letter and applies its message.

local SERIALS = [[SELECT quote_ident(attname) AS name, attrelid::regclass::text AS owner,
  pg_get_serial_sequence(attrelid::regclass::text, attname) AS sequence
  FROM pg_attribute WHERE attrelid = to_regclass(?) AND attnum > 0 AND NOT attisdropped]]

--- PostgreSQL does not advance a sequence past inserted values.
---@param host table
---@param name string
local function advance_sequences(host, name)
  for _, column in ipairs(host:query(SERIALS, name)) do
    if column.sequence then
      host:query(("SELECT setval(?::text, max(%s)) FROM %s"):format(column.name, column.owner), column.sequence)
    end
  end
end

---@param host table
---@param letter table
---@return string? failure
return function(host, letter)
  if type(letter) ~= "table" or type(letter.message) ~= "table" then
    error("reproduce takes the table that `moontide dead-letters export` writes", 0)
  elseif host.database == os.getenv "DATABASE_URL" and host.database ~= "sqlite::memory:" then
    error("reproduce replaces rows, so it does not run in DATABASE_URL itself; set test = { scratch = true }", 0)
  end
  local tables = letter.tables or {}
  for index = #tables, 1, -1 do
    if tables[index].create then host:query(tables[index].create) end
    host.core:clear(tables[index].name)
  end
  for _, rows in ipairs(tables) do
    for _, row in ipairs(rows) do host.core:insert(rows.name, row) end
    if host.database:find "^postgres" then advance_sequences(host, rows.name) end
  end
  if letter.events and letter.events[1] then host.core:append(letter.events) end
  return host.core:apply(letter.consumer, letter.topic, letter.key, letter.attempt, letter.message)
end
