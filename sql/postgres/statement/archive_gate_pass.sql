-- Keeps the set of archived streams unchanged until the transaction ends.
SELECT 1 FROM pg_advisory_xact_lock_shared('${schema_version_table}'::regclass::oid::integer, 1)
