-- Move the digests of command arguments into their results.
-- key: uuid
-- statement: page
SELECT id FROM ${command_digests_table} WHERE id > ?1::uuid ORDER BY id LIMIT ?2::bigint
-- statement: convert
-- A digest with another time has outlived an earlier result of its id.
UPDATE ${command_results_table}
   SET digest = (SELECT d.digest FROM ${command_digests_table} AS d
                  WHERE d.id = ${command_results_table}.id
                    AND d.created_at = ${command_results_table}.created_at)
 WHERE id IN (SELECT p.id FROM ${command_digests_table} AS p WHERE p.id > ?1::uuid AND p.id <= ?2::uuid)
