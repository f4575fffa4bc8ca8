-- One row if a delayed message was due at the time.
-- ?1 route  ?2 time
SELECT 1 FROM ${outbox_delays_table}
 WHERE outbox_route = ?1::text AND due_at <= ?2::timestamptz
 LIMIT 1
