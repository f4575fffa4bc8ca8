-- ?1 outbox  ?2 token  ?3 row ids  ?4 status  ?5 attempts to refund
UPDATE ${outbox_claims_table}
   SET status = ?4::text, attempts = attempts - ?5::bigint,
       claim_token = NULL, due_at = NULL
 WHERE outbox_name = ?1::text AND @in_list(row_id, ?3, text)
   AND claim_token = ?2::uuid
