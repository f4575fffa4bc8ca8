-- The same as event_census_rows for the capture topic.
-- ?1 after position  ?2 up to position  ?3 limit
SELECT event_type, '', partition_key, 1, global_position
  FROM ${event_capture_records_table}
 WHERE global_position > ?1::bigint
   AND global_position <= ?2::bigint
 ORDER BY global_position
 LIMIT ?3::bigint
