-- Analyzes one table, unless it is locked.
-- not for: sqlite mysql
ANALYZE (SKIP_LOCKED) ${event_store_table}
