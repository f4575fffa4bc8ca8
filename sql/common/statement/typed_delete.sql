-- The table of a typed event replaces the outbox table.
-- ?1 event ids
DELETE FROM ${outbox_table} WHERE @in_list(event_id, ?1, uuid)
