-- Waits for the holders of archive_gate_pass, and blocks new ones.
SELECT 1 FROM ${schema_version_table} @for_update
