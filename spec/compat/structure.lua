-- Describes the tables, columns, constraints, indexes and routines of a database.

-- Each query gives the object's table, or else "", and its definition.
local QUERIES = {
  sqlite = { "SELECT tbl_name AS owner, sql AS definition FROM sqlite_schema WHERE sql IS NOT NULL" },
  postgres = {
    [[SELECT relname AS owner, concat_ws(' ', attname, format_type(atttypid, atttypmod), attnotnull, attidentity,
        attcollation::regcollation, pg_get_expr(adbin, adrelid)) AS definition
      FROM pg_class JOIN pg_attribute ON attrelid = pg_class.oid
        LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
      WHERE relnamespace = current_schema()::regnamespace AND relkind = 'r' AND attnum > 0 AND NOT attisdropped]],
    [[SELECT relname AS owner, unnest(reloptions) AS definition FROM pg_class
      WHERE relnamespace = current_schema()::regnamespace AND relkind = 'r']],
    [[SELECT conrelid::regclass::text AS owner, pg_get_constraintdef(oid) AS definition FROM pg_constraint
      WHERE connamespace = current_schema()::regnamespace]],
    -- A dump moves the casts in the condition of an index.
    [=[SELECT tablename AS owner, regexp_replace(indexdef, '::(character varying|text(\[\])?)|[()]', '', 'g')
      AS definition FROM pg_indexes WHERE schemaname = current_schema()]=],
    [[SELECT '' AS owner, concat(pg_get_functiondef(oid), obj_description(oid, 'pg_proc')) AS definition FROM pg_proc
      WHERE pronamespace = current_schema()::regnamespace]],
  },
  mysql = {
    [[SELECT table_name AS owner, concat_ws(' ', column_name, column_type, is_nullable, collation_name, column_default,
        extra) AS definition FROM information_schema.columns WHERE table_schema = database()]],
    [[SELECT table_name AS owner, concat_ws(' ', index_name, non_unique, seq_in_index, column_name, sub_part)
        AS definition FROM information_schema.statistics WHERE table_schema = database()]],
    [[SELECT table_name AS owner, check_clause AS definition FROM information_schema.check_constraints
      WHERE constraint_schema = database()]],
    [[SELECT '' AS owner, concat_ws(' ', routine_name, routine_comment, routine_definition) AS definition
      FROM information_schema.routines WHERE routine_schema = database()]],
  },
}

--- Returns the definitions by table name in lower case. Routines have the name "".
---@param db table
---@return table<string, string[]>
return function(db)
  local tables = {}
  for _, sql in ipairs(QUERIES[db.name]) do
    for _, row in ipairs(db:query(sql)) do
      local owner = row.owner:lower()
      local definition = row.definition:gsub("%-%-[^\n]*", ""):gsub("%s+", " "):gsub(" ?([(),]) ?", "%1")
      if db.schema then definition = definition:gsub(db.schema, "spec") end
      tables[owner] = tables[owner] or {}
      table.insert(tables[owner], definition)
    end
  end
  return tables
end
