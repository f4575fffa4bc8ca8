-- Locks and returns a consumer's checkpoints for a source in partition order,
-- with the consumer's state and whether the source has undelivered or skipped
-- messages. The consumer's row is locked afterwards, because an unlocked row
-- would show its values from before the lock wait.
-- ?1 consumer id  ?2 source
WITH k AS MATERIALIZED (
    SELECT *
      FROM ${consumer_checkpoints_table}
     WHERE consumer_id = ?1::text::uuid AND source_name = ?2::text
     ORDER BY partition_no
       FOR UPDATE
)
SELECT k.partition_no, k.position, k.replay_through, k.incomplete_through,
       c.state, c.halt_reason, c.epoch,
       EXISTS (SELECT 1 FROM ${consumer_undelivered_messages_table}
                WHERE consumer_id = ?1::text::uuid AND source_name = ?2::text),
       EXISTS (SELECT 1 FROM ${consumer_skipped_messages_table}
                WHERE consumer_id = ?1::text::uuid AND source_name = ?2::text)
  FROM k
  JOIN ${consumers_table} AS c ON c.id = k.consumer_id
 ORDER BY k.partition_no
   FOR NO KEY UPDATE OF c
