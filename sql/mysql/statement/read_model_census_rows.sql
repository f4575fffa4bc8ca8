-- The same as event_census_rows for one read model topic.
-- ?1 after position  ?2 up to position  ?3 limit  ?4 topic
SELECT CASE WHEN deleted THEN 'read-model.Deleted'
            ELSE 'read-model.Changed' END,
       '', partition_key, 1, topic_position
  FROM ${read_model_capture_records_table}
       FORCE INDEX (uq_${read_model_capture_records_table}_position)
 WHERE topic = ?4
   AND topic_position > ?1
   AND topic_position <= ?2
 ORDER BY topic_position
 LIMIT ?3
