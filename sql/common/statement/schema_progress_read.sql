-- The installed schema version, and the progress of an unfinished migration.
SELECT version, migration_step, migration_key FROM ${schema_version_table} WHERE id = 1
