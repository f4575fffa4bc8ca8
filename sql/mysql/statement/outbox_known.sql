-- Staged messages by their event ids.
-- ?1 event ids
SELECT o.event_id, o.outbox_route, o.event_type, o.payload, o.ordering_key,
       o.tenant_id, o.execution_id, o.metadata
  FROM JSON_TABLE(?1, '$[*]' COLUMNS (
           id @uuid_column PATH '$')) AS these
  STRAIGHT_JOIN ${outbox_table} AS o ON o.event_id = these.id
