-- The next messages of a topic, and which of them are tombstones.
-- ?1 topic  ?2 after position  ?3 up to position  ?4 messages at most
SELECT topic_position, deleted, occurred_at
  FROM ${read_model_capture_records_table}
 WHERE topic = ?1::text
   AND topic_position > ?2::bigint
   AND topic_position <= ?3::bigint
 ORDER BY topic_position
 LIMIT ?4::bigint
