-- A key is blocked if its first message is.
SELECT u.id, u.message_position, u.partition_no, u.resolved_key, u.status, u.failure_count,
       u.unresolved, u.message_copy, u.failure_reason, u.failure_class, u.stack_trace, @blocks(u)
  FROM ${consumer_undelivered_messages_table} AS u
  JOIN ${consumer_checkpoints_table} AS k
    ON k.consumer_id = u.consumer_id AND k.source_name = u.source_name
   AND k.partition_no = u.partition_no AND k.position >= u.message_position
  JOIN (SELECT h.resolved_key, h.unresolved, h.partition_no
          FROM ${consumer_undelivered_messages_table} AS h
         WHERE h.consumer_id = ?1 AND h.source_name = ?2 AND h.status <> 'DEAD_LETTER'
         GROUP BY h.resolved_key, h.unresolved, h.partition_no
        HAVING min(h.message_position) = min(CASE WHEN NOT @blocks(h) THEN h.message_position END)
       ) AS f
    ON f.resolved_key = u.resolved_key AND f.unresolved = u.unresolved
   AND f.partition_no = u.partition_no
 WHERE u.consumer_id = ?1 AND u.source_name = ?2 AND u.status <> 'DEAD_LETTER'
   AND @in_list(u.partition_no, ?5, int)
 ORDER BY u.message_position, u.partition_no, u.key_hash LIMIT ?4
