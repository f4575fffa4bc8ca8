-- All positions of several tags, in any order.
-- ?1 distinct tags
SELECT tag, global_position FROM ${event_tags_table}
 WHERE @in_list(tag, ?1, text)
