-- Move the stack traces of inbox letters into their rows.
-- key: uuid
-- statement: page
SELECT t.consumer_id, o.reason, t.reason_hash, t.stack_trace
  FROM ${failure_traces_table} AS t
  JOIN ${inbox_letters_table} AS o ON o.id = t.consumer_id
 WHERE t.message_position = -3 AND t.consumer_id > ?1::uuid AND o.id > ?1::uuid
 ORDER BY t.consumer_id
 LIMIT ?2::bigint
-- statement: trace
UPDATE ${inbox_letters_table} SET stack_trace = ?2::text WHERE id = ?1::uuid
