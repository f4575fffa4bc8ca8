-- Store the failure classes of deadlines.
-- key: uuid
-- statement: page
SELECT id, failure_reason FROM ${saga_deadlines_table}
 WHERE id > ?1::uuid AND failure_reason IS NOT NULL
 ORDER BY id LIMIT ?2::bigint
-- statement: class
UPDATE ${saga_deadlines_table} SET failure_class = ?2::text WHERE id = ?1::uuid
