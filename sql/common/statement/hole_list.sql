-- The gaps that a consumer has passed in a source, highest first.
-- ?1 consumer id  ?2 source  ?3 limit
SELECT first_position, last_position, partition_set, passed_at
  FROM ${source_gaps_table}
 WHERE consumer_id = ?1::text::uuid AND source_name = ?2::text
 ORDER BY first_position DESC
 LIMIT ?3::bigint
