-- Like repeat_confirm, for a user who may only emit.
-- not for: sqlite postgres mysql8 h2 hsqldb
-- ?1 the change
UPDATE ${event_capture_global_position_table} SET val = val + ?1
 WHERE id = 1 AND @@rpl_semi_sync_master_enabled
