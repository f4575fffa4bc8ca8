-- Also does the work of outbox_claim.sql, which saves a lookup per row.
-- ?1 ids  ?2 token  ?3 now  ?4 expiry
UPDATE ${outbox_table}
   SET status = 'processing', attempts = attempts + 1, claim_token = ?2::uuid,
       processing_at = ?3::timestamptz, claim_expires_at = ?4::timestamptz
 WHERE @in_list(id, ?1, uuid)
   AND CASE status WHEN 'pending' THEN available_at
                   WHEN 'processing' THEN coalesce(claim_expires_at, ?3::timestamptz)
       END <= ?3::timestamptz
RETURNING id::text, attempts, event_id::text, event_type, payload, occurred_at,
       tenant_id::text, execution_id::text, correlation_id::text,
       causation_id::text, traceparent, metadata, hlc, NULL::text
