-- The tags of events.
-- ?1 positions
SELECT tag, global_position FROM ${event_tags_table}
 WHERE @in_list(global_position, ?1, bigint)
