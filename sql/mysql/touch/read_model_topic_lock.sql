-- Conflicts with every batch of the projection.
UPDATE ${consumers_table} AS c
  STRAIGHT_JOIN ${consumer_checkpoints_table} AS k ON k.consumer_id = c.id
   SET k.position = @mark(k.position)
 WHERE c.consumer_type = 'projection' AND c.consumer_name = ?1;
UPDATE ${consumers_table} AS c
  STRAIGHT_JOIN ${consumer_checkpoints_table} AS k ON k.consumer_id = c.id
   SET k.position = @unmark(k.position)
 WHERE c.consumer_type = 'projection' AND c.consumer_name = ?1;
