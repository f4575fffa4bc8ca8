-- The positions of several streams of one aggregate type.
-- ?1 aggregate type  ?2 limit  ?3 aggregate ids
SELECT global_position
  FROM ${event_store_table}
 WHERE aggregate_type = ?1::text AND @in_list(aggregate_id, ?3, text)
 LIMIT ?2::bigint
