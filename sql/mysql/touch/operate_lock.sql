-- Conflicts with every batch of the consumer.
UPDATE ${consumer_checkpoints_table}
   SET position = @mark(position)
 WHERE consumer_id = ?1;
UPDATE ${consumer_checkpoints_table}
   SET position = @unmark(position)
 WHERE consumer_id = ?1;
