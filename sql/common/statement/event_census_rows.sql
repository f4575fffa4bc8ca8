-- The columns of event_census, with one row for each event.
-- ?1 after position  ?2 up to position  ?3 limit
SELECT event_type, aggregate_type, partition_key, 1, global_position
  FROM ${event_store_table}
 WHERE global_position > ?1::bigint
   AND global_position <= ?2::bigint
 ORDER BY global_position
 LIMIT ?3::bigint
