-- Like undelivered_due, for a consumer with aliases. Acquiring one can put a row in
-- front of its key's first failed row, so the key's first row of any kind decides.
-- ?1 consumer id  ?2 source  ?3 now  ?4 limit  ?5 partitions
SELECT due.id::text, due.message_position, due.partition_no, due.resolved_key,
       due.status, due.failure_count, due.unresolved,
       (SELECT message_copy FROM ${consumer_undelivered_messages_table} WHERE id = due.id),
       (SELECT failure_reason FROM ${consumer_undelivered_messages_table} WHERE id = due.id),
       (SELECT failure_class FROM ${consumer_undelivered_messages_table} WHERE id = due.id),
       (SELECT stack_trace FROM ${consumer_undelivered_messages_table} WHERE id = due.id),
       due.blocks = 1
  FROM (SELECT *
          FROM (SELECT u.*, FIRST_VALUE(u.blocks) OVER (
                           PARTITION BY u.resolved_key, u.unresolved, u.partition_no
                           ORDER BY u.message_position) AS key_blocked
                  FROM (SELECT id, message_position, partition_no, resolved_key, key_hash,
                               status, failure_count, unresolved,
                               CASE WHEN failure_reason IS NOT NULL
                                     AND (status IN ('HALTED', 'DEAD_LETTER_KEY')
                                          OR status = 'FAILED' AND next_retry_at > ?3::timestamptz)
                                    THEN 1 ELSE 0 END AS blocks
                          FROM ${consumer_undelivered_messages_table}
                         WHERE consumer_id = ?1::text::uuid AND source_name = ?2::text
                           AND status <> 'DEAD_LETTER') AS u) AS w
         WHERE w.key_blocked = 0 AND @in_list(w.partition_no, ?5, int)
           AND w.message_position <= (
               SELECT k.position FROM ${consumer_checkpoints_table} AS k
                WHERE k.consumer_id = ?1::text::uuid AND k.source_name = ?2::text
                  AND k.partition_no = w.partition_no)
         ORDER BY w.message_position, w.partition_no, w.key_hash
         LIMIT ?4::bigint) AS due
 ORDER BY due.message_position, due.partition_no, due.key_hash
