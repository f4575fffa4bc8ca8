-- The closed ones among some streams.
-- ?1 aggregate type  ?2 aggregate ids
SELECT aggregate_id, global_position
  FROM ${closed_streams_table}
 WHERE aggregate_type = ?1::text AND @in_list(aggregate_id, ?2, text)
