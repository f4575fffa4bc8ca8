-- ?1 ids  ?2 token  ?3 now
UPDATE ${outbox_table}
   SET status = 'published', published_at = ?3::timestamptz, last_error = NULL,
       claim_token = NULL, claim_expires_at = NULL
 WHERE @in_list(id, ?1, uuid)
   AND claim_token = ?2::uuid
