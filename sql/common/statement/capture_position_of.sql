-- ?1 id
SELECT global_position
  FROM ${event_capture_records_table}
 WHERE id = ?1::text::uuid
