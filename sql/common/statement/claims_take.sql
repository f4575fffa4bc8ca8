-- ?1 outbox  ?2 token  ?3 row ids  ?4 now  ?5 expiry
-- ?6 whether the foreign table can release a parked row
UPDATE ${outbox_claims_table}
   SET attempts = CASE status WHEN 'parked' THEN 1 ELSE attempts + 1 END,
       status = 'processing', claim_token = ?2::uuid, due_at = ?5::timestamptz
 WHERE outbox_name = ?1::text AND @in_list(row_id, ?3, text)
   AND (status IN ('pending', 'processing') OR status = 'parked' AND ?6::boolean)
   AND (due_at IS NULL OR due_at <= ?4::timestamptz)
