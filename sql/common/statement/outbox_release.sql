-- Ends a claim and refunds its attempt.
-- ?1 ids  ?2 token
UPDATE ${outbox_table}
   SET status = 'pending', attempts = attempts - 1, processing_at = NULL,
       claim_token = NULL, claim_expires_at = NULL
 WHERE @in_list(id, ?1, uuid)
   AND claim_token = ?2::uuid
