-- The tables and routines that a qualified name can reach.
-- not for: sqlite
SELECT table_schema::text, table_name::text FROM information_schema.tables
 UNION ALL
SELECT routine_schema::text, routine_name::text FROM information_schema.routines
 WHERE routine_schema <> 'pg_catalog'
