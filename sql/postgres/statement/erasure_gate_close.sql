-- Waits for the holders of erasure_gate_pass, and blocks new ones.
SELECT 1 FROM pg_advisory_xact_lock('${partition_metadata_table}'::regclass::oid::integer, 1)
