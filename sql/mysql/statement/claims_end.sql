-- ?1 outbox  ?2 token  ?3 row ids  ?4 status  ?5 attempts to refund
UPDATE JSON_TABLE(?3, '$[*]' COLUMNS (v @text_column PATH '$')) AS these
       STRAIGHT_JOIN ${outbox_claims_table} AS c
    ON c.outbox_name = ?1 AND c.row_id = these.v
   SET status = ?4, attempts = attempts - ?5,
       claim_token = NULL, due_at = NULL
 WHERE claim_token = ?2
