-- statement: convert
-- A single-table UPDATE would scan the results for each page.
UPDATE ${command_digests_table} AS d
  STRAIGHT_JOIN ${command_results_table} AS r ON r.id = d.id AND r.created_at = d.created_at
   SET r.digest = d.digest
 WHERE d.id > ?1 AND d.id <= ?2
