-- The positions of one stream. The order selects the stream index.
-- ?1 aggregate type  ?2 limit  ?3 aggregate id
SELECT global_position
  FROM ${event_store_table}
 WHERE aggregate_type = ?1::text AND aggregate_id = ?3::text
 ORDER BY sequence_no
 LIMIT ?2::bigint
