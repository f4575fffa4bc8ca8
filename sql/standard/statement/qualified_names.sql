SELECT LOWER(table_schema), LOWER(table_name) FROM information_schema.tables
 UNION ALL
SELECT LOWER(routine_schema), LOWER(routine_name) FROM information_schema.routines
