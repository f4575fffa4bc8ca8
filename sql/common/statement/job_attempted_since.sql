-- One row if a waiting job was attempted, or retried by an operator, after the time.
-- ?1 listener  ?2 time
SELECT 1 FROM ${jobs_table}
 WHERE listener = ?1::text AND status IN ('delayed', 'failing', 'pending')
   AND (last_attempt_at > ?2::timestamptz OR retried_at > ?2::timestamptz)
 LIMIT 1
