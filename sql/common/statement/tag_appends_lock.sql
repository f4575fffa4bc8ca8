-- Waits for running appends of tagged events, and excludes new ones.
SELECT val FROM ${event_store_global_position_table} WHERE id = 1 @for_update
