-- Counts delayed messages, with the parameters of outbox_matches.sql.
SELECT count(*)
  FROM ${outbox_delays_table}
 WHERE (?1::text IS NULL OR outbox_route = ?1::text)
   AND (?2::text IS NULL OR event_type = ?2::text)
   AND (?3::text IS NULL OR (id = ?3::text::uuid OR event_id = ?3::text::uuid))
   AND (?4::text IS NULL OR ordering_key = ?4::text)
   AND (?5::text IS NULL
        OR @contains(ordering_key, ?5) OR @contains(event_type, ?5))
   AND (?6::timestamptz IS NULL OR created_at >= ?6::timestamptz)
   AND (?7::timestamptz IS NULL OR created_at < ?7::timestamptz)
   AND (?8::text IS NULL OR 'scheduled' = ?8::text)
