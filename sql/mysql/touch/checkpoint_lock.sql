-- Conflicts with every batch of the source.
UPDATE ${consumer_checkpoints_table}
   SET position = @mark(position)
 WHERE consumer_id = ?1 AND source_name = ?2;
UPDATE ${consumer_checkpoints_table}
   SET position = @unmark(position)
 WHERE consumer_id = ?1 AND source_name = ?2;
