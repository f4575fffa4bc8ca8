-- The lowest schema version whose programs may continue. Always one row.
SELECT coalesce(max(coalesce(oldest_program, version)), 0) FROM ${schema_version_table}
