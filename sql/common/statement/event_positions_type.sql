-- The positions of one aggregate type. The order selects the stream index.
-- ?1 aggregate type  ?2 limit
SELECT global_position
  FROM ${event_store_table}
 WHERE aggregate_type = ?1::text
 ORDER BY aggregate_id, sequence_no
 LIMIT ?2::bigint
