-- Creates the missing checkpoints of partitions 0 to ?3 - 1, with the
-- consumer's epoch.
-- Existing rows are left out, because a conflict would wait for their locks.
-- ?1 consumer id  ?2 source  ?3 number of partitions
INSERT INTO ${consumer_checkpoints_table} (consumer_id, source_name, partition_no, epoch)
SELECT ?1::text::uuid, ?2::text, n,
       (SELECT epoch FROM ${consumers_table} WHERE id = ?1::text::uuid)
  FROM generate_series(0, ?3::bigint - 1) AS n
 WHERE NOT EXISTS (SELECT 1 FROM ${consumer_checkpoints_table} AS k
                    WHERE k.consumer_id = ?1::text::uuid
                      AND k.source_name = ?2::text AND k.partition_no = n)
    ON CONFLICT DO NOTHING
