-- Marks the commands as answered whose late success a person is about to resolve.
-- If their step returns, the saga then takes that reply for a duplicate.
-- ?1 instance id  ?2 time
UPDATE ${saga_steps_table} SET answered_at = ?2::timestamptz
 WHERE instance_id = ?1::uuid AND answered_at IS NULL
   AND command_id IN (SELECT r.message_id FROM ${saga_rounds_table} AS r
                       WHERE r.instance_id = ?1::uuid
                         AND r.problem = 'late_removed' AND r.resolved_at IS NULL)
