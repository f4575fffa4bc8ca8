MERGE INTO ${consumer_checkpoints_table} AS k
USING @moves(?1) AS m
   ON k.consumer_id = m.id AND k.source_name = ?2 AND k.partition_no = m.part
  AND coalesce(k.position, -1) = m.former
 WHEN MATCHED THEN UPDATE SET position = ?3
