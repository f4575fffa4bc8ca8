-- Locks a step's message, so that no relay claims it. A retry of a parked
-- message resets its attempts, but keeps its error.
-- ?1 event id
-- Gives: 1 if no relay has attempted it, and the id of its cause.
SELECT CASE WHEN status = 'pending' AND attempts = 0 AND last_error IS NULL
            THEN 1 ELSE 0 END,
       causation_id
  FROM ${outbox_table}
 WHERE event_id = ?1::text::uuid
   @for_update
