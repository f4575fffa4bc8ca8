-- The same as event_census_rows for one read model topic.
-- ?1 after position  ?2 up to position  ?3 limit  ?4 topic
SELECT CASE WHEN deleted THEN 'read-model.Deleted'
            ELSE 'read-model.Changed' END,
       '', partition_key, 1, topic_position
  FROM ${read_model_capture_records_table}
 WHERE topic = ?4::text
   AND topic_position > ?1::bigint
   AND topic_position <= ?2::bigint
 ORDER BY topic_position
 LIMIT ?3::bigint
