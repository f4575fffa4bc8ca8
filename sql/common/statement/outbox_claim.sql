-- Claims the rows that are due or whose claim has expired.
-- not for: postgres
-- ?1 ids  ?2 token  ?3 now  ?4 expiry
UPDATE ${outbox_table}
   SET status = 'processing', attempts = attempts + 1, claim_token = ?2::uuid,
       processing_at = ?3::timestamptz, claim_expires_at = ?4::timestamptz
 WHERE @in_list(id, ?1, uuid)
   AND CASE status WHEN 'pending' THEN available_at
                   WHEN 'processing' THEN coalesce(claim_expires_at, ?3::timestamptz)
       END <= ?3::timestamptz
