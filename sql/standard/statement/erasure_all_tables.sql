SELECT LOWER(t.table_name) FROM information_schema.tables AS t
 WHERE t.table_schema = CURRENT_SCHEMA AND t.table_type <> 'VIEW'
 ORDER BY 1
