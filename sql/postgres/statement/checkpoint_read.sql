-- The same as checkpoint_lock, without the lock.
-- ?1 consumer id  ?2 source
SELECT k.partition_no, k.position, k.replay_through, k.incomplete_through,
       c.state, c.halt_reason, c.epoch,
       EXISTS (SELECT 1 FROM ${consumer_undelivered_messages_table}
                WHERE consumer_id = ?1::text::uuid AND source_name = ?2::text),
       EXISTS (SELECT 1 FROM ${consumer_skipped_messages_table}
                WHERE consumer_id = ?1::text::uuid AND source_name = ?2::text)
  FROM ${consumer_checkpoints_table} AS k
  JOIN ${consumers_table} AS c ON c.id = k.consumer_id
 WHERE k.consumer_id = ?1::text::uuid AND k.source_name = ?2::text
 ORDER BY k.partition_no
