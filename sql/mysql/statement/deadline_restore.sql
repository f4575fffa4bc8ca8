-- Moves the postponed deadlines and due retries of some sagas back to their due
-- times. The rows are found as in deadline_clear.
-- ?1 saga type  ?2 saga ids  ?3 now
UPDATE JSON_TABLE(?2, '$[*]' COLUMNS (id @text_column PATH '$')) AS saga
  STRAIGHT_JOIN ${saga_deadlines_table} AS d
       FORCE INDEX (uq_${saga_deadlines_table})
    ON d.saga_type = ?1 AND d.saga_id = saga.id
   SET d.next_retry_at = d.due_at
 WHERE d.next_retry_at > d.due_at AND (d.next_retry_at <= ?3 OR d.failure_class = 'held')
