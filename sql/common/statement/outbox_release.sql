-- Ends a claim and refunds its attempt. The error is then the only record of a
-- send that may have arrived; see saga_step_staged.sql.
-- ?1 ids  ?2 token  ?3 error, or NULL if the send has not begun
UPDATE ${outbox_table}
   SET status = 'pending', attempts = attempts - 1, processing_at = NULL,
       claim_token = NULL, claim_expires_at = NULL,
       last_error = coalesce(?3::text, last_error)
 WHERE @in_list(id, ?1, uuid)
   AND claim_token = ?2::uuid
