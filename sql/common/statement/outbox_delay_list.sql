-- Delayed messages by due time, with the columns and parameters of outbox_list.sql.
SELECT id::text, outbox_route, event_id::text, event_type, tenant_id::text, execution_id::text,
       correlation_id::text, causation_id::text, ordering_key, metadata,
       CASE WHEN ?5::boolean THEN payload END, 'scheduled', 0, NULL,
       occurred_at, created_at, due_at, NULL
  FROM ${outbox_delays_table} AS d
 WHERE (?1::text IS NULL OR outbox_route = ?1::text)
   AND (?2::text IS NULL OR 'scheduled' = ?2::text)
   AND (?3::text IS NULL OR event_type = ?3::text)
   AND (?4::text IS NULL OR (id = ?4::text::uuid OR event_id = ?4::text::uuid))
 ORDER BY d.due_at, d.id
 LIMIT ?6::bigint
