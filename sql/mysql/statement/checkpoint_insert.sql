-- Creates the missing checkpoints of partitions 0 to ?3 - 1, with the
-- consumer's epoch.
-- Existing rows are left out, because a conflict would wait for their locks.
-- ?1 consumer id  ?2 source  ?3 number of partitions
INSERT INTO ${consumer_checkpoints_table} (consumer_id, source_name, partition_no, epoch)
WITH RECURSIVE numbers (n) AS (
    SELECT 0 UNION ALL SELECT n + 1 FROM numbers WHERE n + 1 < ?3
)
SELECT ?1, ?2, n, (SELECT epoch FROM ${consumers_table} WHERE id = ?1)
  FROM numbers
  LEFT JOIN ${consumer_checkpoints_table} AS k
    ON k.consumer_id = ?1 AND k.source_name = ?2 AND k.partition_no = n
 WHERE k.partition_no IS NULL
    ON DUPLICATE KEY UPDATE
       consumer_id = ${consumer_checkpoints_table}.consumer_id
