-- ?1 id  ?2 token  ?3 status  ?4 next attempt  ?5 error
UPDATE ${outbox_table}
   SET status = ?3::text, available_at = ?4::timestamptz, last_error = ?5::text,
       processing_at = NULL, claim_token = NULL, claim_expires_at = NULL
 WHERE id = ?1::text::uuid AND claim_token = ?2::uuid
