-- Conflicts with every append.
UPDATE ${event_store_global_position_table}
   SET val = @mark(val)
 WHERE id = 1;
UPDATE ${event_store_global_position_table}
   SET val = @unmark(val)
 WHERE id = 1;
