-- The positions of one tag, in order.
-- ?1 tag  ?2 after position  ?3 limit
SELECT tag, global_position FROM ${event_tags_table} FORCE INDEX (PRIMARY)
 WHERE tag = ?1 AND global_position > ?2
 ORDER BY global_position
 LIMIT ?3
