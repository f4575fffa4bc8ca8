-- For each consumer: the number of blocking messages with unknown keys, the
-- number of partitions they block, and the first one's position, reason and class.
-- ?1 consumer id, or NULL: of all
SELECT b.consumer_id::text, b.messages, b.partitions, b.lowest,
       (SELECT MIN(u.failure_reason)
          FROM ${consumer_undelivered_messages_table} u
         WHERE u.consumer_id = b.consumer_id
           AND u.message_position = b.lowest AND u.unresolved
           AND u.status <> 'DEAD_LETTER'),
       (SELECT MIN(u.failure_class)
          FROM ${consumer_undelivered_messages_table} u
         WHERE u.consumer_id = b.consumer_id
           AND u.message_position = b.lowest AND u.unresolved
           AND u.status <> 'DEAD_LETTER')
  FROM (SELECT consumer_id, COUNT(DISTINCT message_position) AS messages,
               COUNT(DISTINCT partition_no) AS partitions,
               MIN(message_position) AS lowest
          FROM ${consumer_undelivered_messages_table}
         WHERE unresolved AND status <> 'DEAD_LETTER'
           AND failure_reason IS NOT NULL
           AND (?1::text IS NULL OR consumer_id = ?1::text::uuid)
         GROUP BY consumer_id) b
