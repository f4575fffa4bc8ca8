-- Locks a step's message, so that no relay claims it. An outage and a retry of a
-- parked message reset its attempts, but leave an error. A resend clears both,
-- so the caller must also look at the step's sends.
-- ?1 event id
-- Gives: 1 if no relay has begun to send it, 2 if it may have been sent and is
-- still to be sent, or else 0; and the id of its cause.
SELECT CASE WHEN status = 'pending' AND attempts = 0 AND last_error IS NULL
            THEN 1
            WHEN status IN ('pending', 'processing', 'parked') THEN 2
            ELSE 0 END,
       causation_id
  FROM ${outbox_table}
 WHERE event_id = ?1::text::uuid
   @for_update
