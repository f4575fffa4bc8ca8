-- Locks the leases and checkpoints of some partitions for a batch. It also
-- takes a shared lock on the consumer's row, so a state change waits. It
-- returns the state, whether these partitions have undelivered messages,
-- whether there are skips, and whether the projection's topic is on.
-- ?1 consumer id  ?2 source  ?3 partitions
-- ?4 the position after which undelivered messages count
SELECT STRAIGHT_JOIN k.partition_no, k.position, k.replay_through,
       k.incomplete_through, c.state, c.halt_reason, c.epoch,
       EXISTS (SELECT 1 FROM ${consumer_undelivered_messages_table} u
                WHERE u.consumer_id = ?1 AND u.source_name = ?2
                  AND u.message_position > ?4
                  AND @in_list(u.partition_no, ?3, int)),
       EXISTS (SELECT 1 FROM ${consumer_skipped_messages_table}
                WHERE consumer_id = ?1 AND source_name = ?2),
       o.instance_id, o.generation, t.topic IS NOT NULL
  FROM ${consumers_table} AS c
  JOIN JSON_TABLE(?3, '$[*]' COLUMNS (number INT PATH '$')) AS p
  JOIN ${partition_ownership_table} AS o
    ON o.consumer_type = c.consumer_type AND o.consumer_name = c.consumer_name
   AND o.partition_no = p.number
  JOIN ${consumer_checkpoints_table} AS k
    ON k.consumer_id = ?1 AND k.source_name = ?2
   AND k.partition_no = p.number
  LEFT JOIN ${read_model_topics_table} AS t
    ON t.topic = c.consumer_name AND c.consumer_type = 'projection'
   AND t.switched_off_at IS NULL
 WHERE c.id = ?1
 ORDER BY k.partition_no
  @for_share_of(c, o, k, t)
