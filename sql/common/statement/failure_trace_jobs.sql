-- A page of the stack traces of jobs, with 1 for each that is unused.
-- ?1 after id  ?2 owner  ?3 limit
SELECT t.consumer_id, CASE WHEN o.last_error IS NULL THEN 1 ELSE 0 END
  FROM ${failure_traces_table} AS t
  LEFT JOIN ${jobs_table} AS o ON o.id = t.consumer_id
 WHERE t.message_position = ?2::bigint AND t.consumer_id > ?1::uuid
 ORDER BY t.consumer_id
 LIMIT ?3::bigint
