-- Ends a problem that saga_problems_overtaken has found.
-- ?1 message id
UPDATE ${saga_rounds_table} SET problem = NULL, version = version + 1
 WHERE message_id = ?1::uuid AND problem = 'late_removed' AND resolved_at IS NULL
