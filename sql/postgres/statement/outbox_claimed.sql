-- Also does the work of outbox_claim.sql, which saves a lookup per row.
-- COMMIT may follow in the same round trip, so the server must refuse a time
-- that the host cannot read. The cast raises that error.
-- ?1 ids  ?2 token  ?3 now  ?4 expiry
UPDATE ${outbox_table}
   SET status = 'processing', attempts = attempts + 1, claim_token = ?2::uuid,
       processing_at = ?3::timestamptz, claim_expires_at = ?4::timestamptz
 WHERE @in_list(id, ?1, uuid)
   AND CASE status WHEN 'pending' THEN available_at
                   WHEN 'processing' THEN coalesce(claim_expires_at, ?3::timestamptz)
       END <= ?3::timestamptz
RETURNING id::text, attempts, event_id::text, event_type, payload,
       CASE WHEN occurred_at >= '0001-01-01Z BC' AND occurred_at < '10000-01-01Z' THEN occurred_at
            ELSE ('occurred_at of row ' || id || ' is not in the years 0 to 9999')::timestamptz END,
       tenant_id::text, execution_id::text, correlation_id::text,
       causation_id::text, traceparent, metadata, hlc, NULL::text
