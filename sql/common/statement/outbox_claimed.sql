-- ?1 ids  ?2 token
SELECT id::text, attempts, event_id::text, event_type, payload, occurred_at,
       tenant_id::text, execution_id::text, correlation_id::text,
       causation_id::text, traceparent, metadata, hlc, NULL::text
  FROM ${outbox_table}
 WHERE @in_list(id, ?1, uuid) AND claim_token = ?2::uuid
