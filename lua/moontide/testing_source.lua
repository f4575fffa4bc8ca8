--- Fills the table that stands in for a source; see host/front/kit/test_source.c.
local NAME_BYTES = 24

---@param source string
---@return string
local function table_of(source)
  return "moontide_test_" .. source:sub(1, NAME_BYTES):gsub(".", function(c) return ("%02x"):format(c:byte()) end)
end

--- Inserts events whose payload and metadata are text, and returns their positions.
---@param host table
---@param source string
---@param events table[]
---@return { position: integer }[]
return function(host, source, events)
  local name, results = table_of(source), {}
  local found, rows = pcall(host.query, host, "SELECT coalesce(max(global_position), 0) AS n FROM " .. name)
  if not found then
    error(('insert: the source "%s" is not declared, or it reads a real table of the test'):format(source), 0)
  end
  for i, event in ipairs(events) do
    local position, key = rows[1].n + i, event.aggregate_id
    local sequence = key and host:query(("SELECT count(*) AS n FROM %s WHERE message_key = ?"):format(name), key)[1].n
    host:query(("INSERT INTO %s VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)"):format(name), position, event.id, key,
      event.type, event.payload, event.metadata, event.occurred_at or host:now(), event.revision,
      event.aggregate_type, sequence)
    results[i] = { position = position }
  end
  return results
end
