-- Ends a claim and refunds its attempt.
-- ?1 ids  ?2 token
UPDATE JSON_TABLE(?1, '$[*]' COLUMNS (v @uuid_column PATH '$')) AS these
       STRAIGHT_JOIN ${outbox_table} AS o ON o.id = these.v
   SET status = 'pending', attempts = attempts - 1, processing_at = NULL,
       claim_token = NULL, claim_expires_at = NULL
 WHERE claim_token = ?2
