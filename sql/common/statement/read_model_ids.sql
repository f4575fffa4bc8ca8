-- The given message ids that exist in read model topics.
-- ?1 ids
SELECT id
  FROM ${read_model_capture_records_table}
 WHERE @in_list(id, ?1, uuid)
