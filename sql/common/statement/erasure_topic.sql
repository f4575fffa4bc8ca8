-- All messages of some read models.
-- ?1 topic  ?2 keys
SELECT topic_position, id, read_model_key,
       CASE WHEN deleted THEN 'read-model.Deleted' ELSE 'read-model.Changed' END,
       read_model_revision, payload, metadata, occurred_at
  FROM ${read_model_capture_records_table}
 WHERE topic = ?1::text AND @in_list(read_model_key, ?2, text)
 ORDER BY topic_position
