-- Withdraws a replaced message. Without its claim, a running attempt that fails
-- is not repeated.
-- ?1 event id
UPDATE ${outbox_table}
   SET status = 'cancelled', claim_token = NULL, claim_expires_at = NULL
 WHERE event_id = ?1::text::uuid AND status <> 'published'
