-- Moves the checkpoints of some partitions forward. The caller checks that
-- every row has moved.
-- ?1 consumer id  ?2 source  ?3 partitions  ?4 position
UPDATE ${consumer_checkpoints_table}
   SET position = ?4
 WHERE consumer_id = ?1 AND source_name = ?2
   AND @in_list(partition_no, ?3, int)
   AND (position IS NULL OR position < ?4)
