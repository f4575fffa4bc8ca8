-- ?1 ids  ?2 token  ?3 now
UPDATE JSON_TABLE(?1, '$[*]' COLUMNS (v @uuid_column PATH '$')) AS these
       STRAIGHT_JOIN ${outbox_table} AS o ON o.id = these.v
   SET status = 'published', published_at = ?3, last_error = NULL,
       claim_token = NULL, claim_expires_at = NULL
 WHERE claim_token = ?2
