-- The stack traces of undelivered messages.
-- ?1 row ids
SELECT u.id::text, t.reason_hash, t.stack_trace
  FROM ${consumer_undelivered_messages_table} AS u
  JOIN ${failure_traces_table} AS t
    ON t.message_position = u.message_position AND t.consumer_id = u.consumer_id
   AND t.source_name = u.source_name AND t.partition_no = u.partition_no
   AND t.key_hash = u.key_hash
 WHERE @in_list(u.id, ?1, uuid)
