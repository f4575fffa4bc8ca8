-- Advances a topic's fill. It changes no row if another host has advanced it or
-- the topic was switched off.
-- ?1 topic  ?2 previous last key, or NULL  ?3 new last key, or NULL
-- ?4 time the fill ended, or NULL if there may be more
UPDATE ${read_model_topics_table}
   SET filled_through = ?3::text, filled_at = ?4::timestamptz
 WHERE topic = ?1::text
   AND filled_through @not_distinct ?2::text
   AND filled_at IS NULL
   AND switched_off_at IS NULL
