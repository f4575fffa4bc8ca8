-- Delayed messages by due time, with the columns and parameters of outbox_list.sql.
-- ?12 the due time of the row ?10
SELECT id::text, outbox_route, event_id::text, event_type, tenant_id::text, execution_id::text,
       correlation_id::text, causation_id::text, ordering_key, metadata,
       CASE WHEN ?11::boolean THEN payload END, 'scheduled', 0, NULL,
       occurred_at, created_at, due_at, NULL
  FROM ${outbox_delays_table} AS d
 WHERE (?1::text IS NULL OR outbox_route = ?1::text)
   AND (?2::text IS NULL OR event_type = ?2::text)
   AND (?3::text IS NULL OR (id = ?3::text::uuid OR event_id = ?3::text::uuid))
   AND (?4::text IS NULL OR ordering_key = ?4::text)
   AND (?5::text IS NULL
        OR @contains(ordering_key, ?5) OR @contains(event_type, ?5))
   AND (?6::timestamptz IS NULL OR created_at >= ?6::timestamptz)
   AND (?7::timestamptz IS NULL OR created_at < ?7::timestamptz)
   AND (?8::text IS NULL OR 'scheduled' = ?8::text)
   AND (?10::text IS NULL OR d.due_at > ?12::timestamptz
        OR (d.due_at = ?12::timestamptz AND d.id > ?10::text::uuid))
 ORDER BY d.due_at, d.id
 LIMIT ?9::bigint
