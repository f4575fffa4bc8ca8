-- The schema script creates the sequence, which needs no row. This statement
-- only fails if the sequence is missing.
SELECT '${event_capture_global_position_table}'::regclass
