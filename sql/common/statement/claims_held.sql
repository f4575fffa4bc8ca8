-- ?1 outbox  ?2 token  ?3 row ids
SELECT row_id
  FROM ${outbox_claims_table}
 WHERE outbox_name = ?1::text AND @in_list(row_id, ?3, text)
   AND claim_token = ?2::uuid
   @for_update
