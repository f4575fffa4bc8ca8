-- ?1 next attempt  ?2 status  ?3 error  ?4 row id  ?5 outbox  ?6 token
UPDATE ${outbox_claims_table}
   SET due_at = ?1::timestamptz, status = ?2::text, last_error = ?3::text,
       claim_token = NULL
 WHERE outbox_name = ?5::text AND row_id = ?4::text AND claim_token = ?6::uuid
