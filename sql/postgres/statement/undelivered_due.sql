-- The rows of some partitions that can be retried now, in position order. A key
-- is left out if its first failed row waits for an operator, a restart or a
-- later time. A message with unknown keys blocks only its own partition. Plain
-- DEAD_LETTER rows are excluded, but rows that followed a deleted or retried
-- dead letter are included. Messages that their checkpoint has not reached are
-- excluded, because others come first. The last column is true for a row that
-- is not due and only blocks later rows.
-- ?1 consumer id  ?2 source  ?3 now  ?4 limit  ?5 partitions
-- ?6 the position after which rows count
SELECT u.id::text, u.message_position, u.partition_no, u.resolved_key,
       u.status, u.failure_count, u.unresolved, u.message_copy,
       u.failure_reason, u.failure_class, u.stack_trace,
       u.failure_reason IS NOT NULL
       AND (u.status IN ('HALTED', 'DEAD_LETTER_KEY')
            OR u.status = 'FAILED' AND u.next_retry_at IS NOT NULL
               AND u.next_retry_at > ?3::timestamptz)
  FROM ${consumer_undelivered_messages_table} AS u
  JOIN ${consumer_checkpoints_table} AS k
    ON k.consumer_id = u.consumer_id AND k.source_name = u.source_name
   AND k.partition_no = u.partition_no AND k.position >= u.message_position
 WHERE u.consumer_id = ?1::text::uuid AND u.source_name = ?2::text
   AND u.partition_no = ANY (?5::bigint[])
   AND u.message_position > ?6::bigint AND u.status <> 'DEAD_LETTER'
   AND (u.resolved_key, CASE WHEN u.unresolved THEN u.partition_no ELSE -1 END)
       NOT IN (
        SELECT h.resolved_key,
               CASE WHEN h.unresolved THEN h.partition_no ELSE -1 END
          FROM ${consumer_undelivered_messages_table} AS h
         WHERE h.consumer_id = ?1::text::uuid AND h.source_name = ?2::text
           AND h.message_position > ?6::bigint
           AND h.failure_reason IS NOT NULL AND h.status <> 'DEAD_LETTER'
         GROUP BY h.resolved_key,
               CASE WHEN h.unresolved THEN h.partition_no ELSE -1 END
        HAVING MIN(h.message_position) = MIN(
               CASE WHEN h.status IN ('HALTED', 'DEAD_LETTER_KEY')
                         OR h.status = 'FAILED' AND h.next_retry_at > ?3::timestamptz
                    THEN h.message_position END))
 ORDER BY u.message_position, u.partition_no, u.key_hash
 LIMIT ?4::bigint
