-- As outbox_claimed.sql; outbox/foreign_table.c replaces the table and adds
-- the list of ids. Its metadata column has the content type.
-- ?1 outbox  ?2 token
SELECT c.row_id, c.attempts, @as_text(f.event_id), @as_text(f.event_type),
       f.payload, f.occurred_at, @as_text(f.tenant_id),
       @as_text(f.execution_id), @as_text(f.correlation_id),
       @as_text(f.causation_id), @as_text(f.traceparent), NULL, f.hlc,
       @as_text(f.metadata)
  FROM ${outbox_table} AS f
  JOIN ${outbox_claims_table} AS c
    ON c.outbox_name = ?1::text AND c.row_id = @as_text(f.id)
 WHERE c.claim_token = ?2::uuid
