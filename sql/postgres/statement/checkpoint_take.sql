-- Locks the leases and checkpoints of some partitions for a batch, in partition
-- order. It also returns the consumer's state, whether these partitions have
-- undelivered messages, whether there are skips, and whether the projection's
-- topic is on. Those values predate any lock wait, so consumer_still checks
-- again at the end of the batch.
-- ?1 consumer id  ?2 source  ?3 partitions
-- ?4 the position after which undelivered messages count
SELECT k.partition_no, k.position, k.replay_through, k.incomplete_through,
       c.state, c.halt_reason, c.epoch,
       EXISTS (SELECT 1 FROM ${consumer_undelivered_messages_table}
                WHERE consumer_id = ?1::text::uuid AND source_name = ?2::text
                  AND message_position > ?4::bigint
                  AND partition_no = ANY (?3::bigint[])),
       EXISTS (SELECT 1 FROM ${consumer_skipped_messages_table}
                WHERE consumer_id = ?1::text::uuid AND source_name = ?2::text),
       o.instance_id, o.generation,
       EXISTS (SELECT 1 FROM ${read_model_topics_table} AS t
                WHERE t.topic = c.consumer_name
                  AND c.consumer_type = 'projection'
                  AND t.switched_off_at IS NULL)
  FROM ${consumers_table} AS c
  JOIN ${consumer_checkpoints_table} AS k ON k.consumer_id = c.id
  JOIN ${partition_ownership_table} AS o
    ON o.consumer_type = c.consumer_type AND o.consumer_name = c.consumer_name
   AND o.partition_no = k.partition_no
 WHERE c.id = @opaque(?1, text::uuid) AND k.source_name = ?2::text
   AND k.partition_no = ANY (?3::bigint[])
   AND o.partition_no = ANY (?3::bigint[]) -- the planner does not infer it
 ORDER BY k.partition_no
   FOR UPDATE OF k, o
