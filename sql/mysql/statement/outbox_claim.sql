-- Claims the rows that are due or whose claim has expired.
-- ?1 ids  ?2 token  ?3 now  ?4 expiry
UPDATE JSON_TABLE(?1, '$[*]' COLUMNS (v @uuid_column PATH '$')) AS these
       STRAIGHT_JOIN ${outbox_table} AS o ON o.id = these.v
   SET status = 'processing', attempts = attempts + 1, claim_token = ?2,
       processing_at = ?3, claim_expires_at = ?4
 WHERE CASE status WHEN 'pending' THEN available_at
                   WHEN 'processing' THEN coalesce(claim_expires_at, ?3)
       END <= ?3
