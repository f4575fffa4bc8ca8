-- ?1 outbox  ?2 publisher, or NULL  ?3 row id, or NULL  ?4 new status
-- ?5 text, or NULL
UPDATE ${outbox_claims_table}
   SET status = ?4::text, attempts = 0, due_at = NULL
 WHERE outbox_name = ?1::text AND status = 'parked'
   AND (?2::text IS NULL OR publisher_name = ?2::text)
   AND (?3::text IS NULL OR row_id = ?3::text)
   AND (?5::text IS NULL OR @contains(row_id, ?5) OR @contains(last_error, ?5))
