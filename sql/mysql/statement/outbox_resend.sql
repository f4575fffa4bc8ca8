-- Sends published or parked messages again, with the same event id. Pending and
-- processing messages are not changed. The claim is cleared, so that an earlier
-- sender cannot acknowledge the message.
-- ?1 routes  ?2 the corresponding event ids  ?3 now
UPDATE ${outbox_table} AS o
  JOIN @numbered(?2, id, uuid) AS these
    ON these.id = o.event_id
  JOIN @numbered(?1, route, text) AS routes
    ON routes.place = these.place AND routes.route = o.outbox_route
   SET o.status = 'pending', o.attempts = 0, o.available_at = ?3,
       o.published_at = NULL, o.processing_at = NULL, o.last_error = NULL,
       o.claim_token = NULL, o.claim_expires_at = NULL
 WHERE o.status IN ('published', 'parked')
