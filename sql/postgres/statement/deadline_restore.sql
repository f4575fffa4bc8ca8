-- Moves the postponed deadlines and due retries of some sagas back to their due
-- times. The rows are found as in deadline_clear.
-- ?1 saga type  ?2 saga ids  ?3 now
UPDATE ${saga_deadlines_table} AS d SET next_retry_at = d.due_at
 WHERE d.id = ANY (ARRAY(
       SELECT found.id
         FROM unnest(?2::text[]) AS saga (id)
        CROSS JOIN LATERAL (
              SELECT i.id
                FROM ${saga_deadlines_table} AS i
               WHERE i.saga_type = ?1::text AND i.saga_id = saga.id
                 AND i.next_retry_at > i.due_at
                 AND (i.next_retry_at <= ?3::timestamptz OR i.failure_class = 'held')
              OFFSET 0) AS found))
