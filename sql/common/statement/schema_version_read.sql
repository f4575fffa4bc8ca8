-- The installed schema version.
SELECT version FROM ${schema_version_table} WHERE id = 1
