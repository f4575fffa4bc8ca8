-- The positions of one tag, in order.
-- ?1 tag  ?2 after position  ?3 limit
SELECT tag, global_position FROM ${event_tags_table}
 WHERE tag = ?1::text AND global_position > ?2::bigint
 ORDER BY global_position
 LIMIT ?3::bigint
