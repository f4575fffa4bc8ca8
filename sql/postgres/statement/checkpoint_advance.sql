-- Moves the checkpoints of some partitions forward. The caller checks that
-- every row has moved.
-- ?1 consumer id  ?2 source  ?3 partitions  ?4 position
UPDATE ${consumer_checkpoints_table} AS k
   SET position = ?4::bigint
 WHERE k.consumer_id = @opaque(?1, text::uuid) AND k.source_name = ?2::text
   AND k.partition_no = ANY (?3::bigint[])
   AND (k.position IS NULL OR k.position < ?4::bigint)
