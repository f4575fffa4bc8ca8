-- The checkpoints of a projection, and whether it has undelivered messages.
-- ?1 consumer type  ?2 consumer name  ?3 source
SELECT k.partition_no, k.position, c.state, c.id::text,
       EXISTS (SELECT 1 FROM ${consumer_undelivered_messages_table} u
                 JOIN ${consumers_table} o ON o.id = u.consumer_id
                WHERE o.consumer_type = ?1::text AND o.consumer_name = ?2::text),
       c.sources_digest, c.key_digest, c.shape_digest, c.code_digest, c.old_digests,
       k.replay_through
  FROM ${consumers_table} c
  JOIN ${consumer_checkpoints_table} k ON k.consumer_id = c.id
 WHERE c.consumer_type = ?1::text AND c.consumer_name = ?2::text
   AND k.source_name = ?3::text
