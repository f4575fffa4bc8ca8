-- ?1 outbox  ?2 token  ?3 row ids  ?4 now  ?5 expiry
-- ?6 whether the foreign table can release a parked row
UPDATE JSON_TABLE(?3, '$[*]' COLUMNS (v @text_column PATH '$')) AS these
       STRAIGHT_JOIN ${outbox_claims_table} AS c
    ON c.outbox_name = ?1 AND c.row_id = these.v
   SET attempts = CASE status WHEN 'parked' THEN 1 ELSE attempts + 1 END,
       status = 'processing', claim_token = ?2, due_at = ?5
 WHERE (status IN ('pending', 'processing') OR status = 'parked' AND ?6)
   AND (due_at IS NULL OR due_at <= ?4)
