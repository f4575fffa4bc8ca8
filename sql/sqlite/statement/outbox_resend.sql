-- Sends published or parked messages again, with the same event id. Pending and
-- processing messages are not changed. The claim is cleared, so that an earlier
-- sender cannot acknowledge the message.
-- ?1 routes  ?2 the corresponding event ids  ?3 now
UPDATE ${outbox_table}
   SET status = 'pending', attempts = 0, available_at = ?3,
       published_at = NULL, processing_at = NULL, last_error = NULL,
       claim_token = NULL, claim_expires_at = NULL
 WHERE (event_id, outbox_route) IN (SELECT a, b FROM @pairs(?2, ?1))
   AND status IN ('published', 'parked')
