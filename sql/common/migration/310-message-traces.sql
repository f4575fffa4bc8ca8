-- Move the stack traces of undelivered messages into their rows.
-- key: uuid
-- statement: page
SELECT o.id, o.failure_reason, t.reason_hash, t.stack_trace
  FROM ${consumer_undelivered_messages_table} AS o
  JOIN ${failure_traces_table} AS t
    ON t.message_position = o.message_position AND t.consumer_id = o.consumer_id
   AND t.source_name = o.source_name AND t.partition_no = o.partition_no
   AND t.key_hash = o.key_hash
 WHERE o.id > ?1::uuid AND o.failure_reason IS NOT NULL
 ORDER BY o.id LIMIT ?2::bigint
-- statement: trace
UPDATE ${consumer_undelivered_messages_table} SET stack_trace = ?2::text WHERE id = ?1::uuid
