-- A topic's first position in a range.
-- ?1 topic  ?2 after position  ?3 up to position
SELECT topic_position
  FROM ${read_model_capture_records_table}
 WHERE topic = ?1::text
   AND topic_position > ?2::bigint
   AND topic_position <= ?3::bigint
 ORDER BY topic_position
 LIMIT 1
