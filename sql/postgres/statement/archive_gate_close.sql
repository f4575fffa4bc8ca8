-- Waits for the holders of archive_gate_pass, and blocks new ones.
SELECT 1 FROM pg_advisory_xact_lock('${schema_version_table}'::regclass::oid::integer, 1)
