-- The stack traces of jobs, deadlines or inbox letters.
-- ?1 ids  ?2 owner
SELECT consumer_id::text, reason_hash, stack_trace
  FROM ${failure_traces_table}
 WHERE message_position = ?2::bigint AND @in_list(consumer_id, ?1, uuid)
