-- Waits for the holders of erasure_gate_pass, and blocks new ones.
SELECT 1 FROM ${partition_metadata_table} @for_update
