-- A page of the command results that have not expired.
-- ?1 from this id  ?2 stored since  ?3 limit
SELECT id, outcome
  FROM ${command_results_table}
 WHERE id >= ?1::uuid AND created_at >= ?2::timestamptz
 ORDER BY id
 LIMIT ?3::bigint
