-- A batch of retries or deadlines moves no checkpoint.
UPDATE JSON_TABLE(?3, '$[*]' COLUMNS (number INT PATH '$')) AS p
  STRAIGHT_JOIN ${consumer_checkpoints_table} AS k FORCE INDEX (PRIMARY)
    ON k.partition_no = p.number
   SET k.position = @mark(k.position)
 WHERE k.consumer_id = ?1 AND k.source_name = ?2;
UPDATE JSON_TABLE(?3, '$[*]' COLUMNS (number INT PATH '$')) AS p
  STRAIGHT_JOIN ${consumer_checkpoints_table} AS k FORCE INDEX (PRIMARY)
    ON k.partition_no = p.number
   SET k.position = @unmark(k.position)
 WHERE k.consumer_id = ?1 AND k.source_name = ?2;
