-- A row if the stored result of a command has another digest.
-- ?1 command id  ?2 digest
SELECT 1
  FROM ${command_digests_table} AS d
  JOIN ${command_results_table} AS r ON r.id = d.id AND r.created_at = d.created_at
 WHERE d.id = ?1::uuid AND d.digest <> ?2::text
