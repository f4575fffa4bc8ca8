-- ?1 id  ?2 topic
SELECT topic_position
  FROM ${read_model_capture_records_table}
 WHERE id = ?1::text::uuid AND topic = ?2::text
