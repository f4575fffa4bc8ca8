-- ?1 id
SELECT global_position
  FROM ${read_model_capture_records_table}
 WHERE id = ?1::text::uuid
