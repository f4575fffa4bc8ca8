INSERT INTO ${consumer_checkpoints_table} (consumer_id, source_name, partition_no, epoch)
SELECT ?1, ?2, s.n, (SELECT epoch FROM ${consumers_table} WHERE id = ?1)
  FROM @numbers(?3) AS s (n)
 WHERE NOT EXISTS (SELECT 1 FROM ${consumer_checkpoints_table}
                    WHERE consumer_id = ?1 AND source_name = ?2 AND partition_no = s.n)
