-- Move the stack traces of jobs into their rows.
-- key: uuid
-- statement: page
SELECT t.consumer_id, coalesce(o.gave_up, o.last_error), t.reason_hash, t.stack_trace
  FROM ${failure_traces_table} AS t
  JOIN ${jobs_table} AS o ON o.id = t.consumer_id
 WHERE t.message_position = -1 AND t.consumer_id > ?1::uuid AND o.id > ?1::uuid AND o.last_error IS NOT NULL
 ORDER BY t.consumer_id
 LIMIT ?2::bigint
-- statement: trace
UPDATE ${jobs_table} SET stack_trace = ?2::text WHERE id = ?1::uuid
