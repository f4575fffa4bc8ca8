-- The table of a typed event replaces the outbox table.
-- typed_store.c adds the columns and the order.
-- ?1 event ids
SELECT event_id FROM ${outbox_table} AS t WHERE @in_list(event_id, ?1, uuid)
