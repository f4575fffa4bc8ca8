-- The table of a typed event replaces the outbox table.
-- typed_store.c renames its columns to these.
SELECT event_id, created_at, ordering_key, attempts
  FROM ${outbox_table} AS events
 WHERE created_at BETWEEN ?1::timestamp AND ?3::timestamp
   AND (created_at > ?1::timestamp OR event_id > ?2::uuid)
 ORDER BY created_at, event_id
 LIMIT ?4::bigint
