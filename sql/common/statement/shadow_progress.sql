-- A shadow's position, the end of its replay, its largest distance behind the
-- live projection, and the messages that only the live projection has applied.
-- ?1 shadow id  ?2 live id
SELECT coalesce(min(coalesce(s.position, 0)), 0),
       coalesce(max(s.replay_through), 0),
       coalesce(max(coalesce(l.position, 0) - coalesce(s.position, 0)), 0),
       (SELECT count(*)
          FROM ${consumer_undelivered_messages_table} AS u
          LEFT JOIN ${consumer_checkpoints_table} AS k
            ON k.consumer_id = ?2::text::uuid AND k.source_name = u.source_name
           AND k.partition_no = u.partition_no
         WHERE u.consumer_id = ?1::text::uuid
           AND (k.consumer_id IS NULL OR u.message_position <= k.position)
           AND NOT EXISTS (SELECT 1
                             FROM ${consumer_undelivered_messages_table} AS o
                            WHERE o.consumer_id = ?2::text::uuid
                              AND o.source_name = u.source_name
                              AND o.message_position = u.message_position))
  FROM ${consumer_checkpoints_table} AS s
  LEFT JOIN ${consumer_checkpoints_table} AS l
    ON l.consumer_id = ?2::text::uuid AND l.source_name = s.source_name
   AND l.partition_no = s.partition_no
 WHERE s.consumer_id = ?1::text::uuid
