-- The catalog has no versions, so this reads the definitions themselves.
SELECT CONVERT(CONCAT_WS(' ', table_name, column_name, ordinal_position, column_type, is_nullable,
                         column_default, collation_name, extra, column_comment) USING utf8mb4)
  FROM information_schema.columns WHERE table_schema = DATABASE()
UNION ALL
SELECT CONVERT(CONCAT_WS(' ', table_name, index_name, non_unique, seq_in_index, column_name, sub_part) USING utf8mb4)
  FROM information_schema.statistics WHERE table_schema = DATABASE()
UNION ALL
SELECT CONVERT(CONCAT_WS(' ', table_name, constraint_name) USING utf8mb4)
  FROM information_schema.table_constraints WHERE table_schema = DATABASE()
UNION ALL
SELECT CONVERT(CONCAT_WS(' ', table_name, table_type, engine, table_collation, create_options) USING utf8mb4)
  FROM information_schema.tables WHERE table_schema = DATABASE()
UNION ALL
SELECT CONVERT(CONCAT_WS(' ', routine_name, routine_comment, security_type, CRC32(routine_definition)) USING utf8mb4)
  FROM information_schema.routines WHERE routine_schema = DATABASE()
UNION ALL
SELECT CONVERT(CONCAT_WS(' ', grantee, table_name, privilege_type) USING utf8mb4)
  FROM information_schema.table_privileges WHERE table_schema = DATABASE()
UNION ALL
SELECT CONVERT(CONCAT_WS(' ', grantee, table_name, column_name, privilege_type) USING utf8mb4)
  FROM information_schema.column_privileges WHERE table_schema = DATABASE()
UNION ALL
SELECT CONVERT(CONCAT_WS(' ', grantee, privilege_type) USING utf8mb4)
  FROM information_schema.schema_privileges WHERE REPLACE(table_schema, CHAR(92 USING ascii), '') = DATABASE()
UNION ALL
SELECT CONVERT(default_collation_name USING utf8mb4) FROM information_schema.schemata WHERE schema_name = DATABASE()
