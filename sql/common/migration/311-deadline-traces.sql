-- Move the stack traces of deadlines into their rows.
-- key: uuid
-- statement: page
SELECT o.id, o.failure_reason, t.reason_hash, t.stack_trace
  FROM ${saga_deadlines_table} AS o
  JOIN ${failure_traces_table} AS t
    ON t.message_position = -2 AND t.consumer_id = o.id
 WHERE o.id > ?1::uuid AND o.failure_reason IS NOT NULL
 ORDER BY o.id LIMIT ?2::bigint
-- statement: trace
UPDATE ${saga_deadlines_table} SET stack_trace = ?2::text WHERE id = ?1::uuid
