-- Waits for locks instead of skipping rows, so that two hosts keep their order.
-- ?1 due by  ?2 limit
SELECT id, outbox_route, event_id, event_type, tenant_id, execution_id,
       correlation_id, causation_id, occurred_at, payload, ordering_key,
       traceparent, metadata
  FROM ${outbox_delays_table}
 WHERE due_at <= ?1::timestamptz
 ORDER BY due_at, id
 LIMIT ?2::bigint @for_update
