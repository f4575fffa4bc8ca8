-- Delayed messages by their event ids, with the columns of outbox_known.sql.
-- ?1 event ids
SELECT event_id::text, outbox_route, event_type, payload, ordering_key,
       tenant_id::text, execution_id::text, metadata
  FROM ${outbox_delays_table}
 WHERE @in_list(event_id, ?1, uuid)
