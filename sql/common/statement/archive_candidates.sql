-- A page of the closed streams of a type that are in no archive.
-- ?1 aggregate type  ?2 after this position  ?3 limit
SELECT global_position, aggregate_id, closed_at
  FROM ${closed_streams_table}
 WHERE aggregate_type = ?1::text AND archive_id IS NULL
   AND global_position > ?2::bigint
 ORDER BY global_position
 LIMIT ?3::bigint
