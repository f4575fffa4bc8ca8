-- Locks all checkpoints of a consumer for an operator's action, which excludes
-- processing transactions until it ends. The consumer's row is locked first.
-- ?1 consumer id
SELECT STRAIGHT_JOIN k.source_name, k.partition_no, k.position,
       k.incomplete_through
  FROM ${consumers_table} c
  JOIN ${consumer_checkpoints_table} k ON k.consumer_id = c.id
 WHERE c.id = ?1
 ORDER BY k.source_name, k.partition_no
   FOR UPDATE
