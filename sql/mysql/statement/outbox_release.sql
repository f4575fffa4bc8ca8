-- Ends a claim and refunds its attempt. The error is then the only record of a
-- send that may have arrived; see saga_step_staged.sql.
-- ?1 ids  ?2 token  ?3 error, or NULL if the send has not begun
UPDATE JSON_TABLE(?1, '$[*]' COLUMNS (v @uuid_column PATH '$')) AS these
       STRAIGHT_JOIN ${outbox_table} AS o ON o.id = these.v
   SET status = 'pending', attempts = attempts - 1, processing_at = NULL,
       claim_token = NULL, claim_expires_at = NULL,
       last_error = coalesce(?3, last_error)
 WHERE claim_token = ?2
