-- The installed schema version, in the table of any release. The second column
-- matches schema_progress_read.sql.
SELECT version, NULL::bigint FROM ${schema_version_table} WHERE id = 1
