-- Moves the postponed deadlines and due retries of some sagas back to their due
-- times. The rows are found as in deadline_clear.
-- ?1 saga type  ?2 saga ids  ?3 now
UPDATE ${saga_deadlines_table} SET next_retry_at = due_at
 WHERE saga_type = ?1 AND saga_id IN (SELECT value FROM json_each(?2))
   AND +next_retry_at > due_at AND (+next_retry_at <= ?3 OR failure_class = 'held')
