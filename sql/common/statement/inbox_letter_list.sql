-- ?1 inbox  ?2 id  ?3 text  ?4 received since  ?5 received until (each NULL: any)
-- ?6 after this arrival  ?7 limit
SELECT id, arrival, inbox_name, reason, body_size, received_at, stack_trace
  FROM ${inbox_letters_table}
 WHERE (?1::text IS NULL OR inbox_name = ?1::text)
   AND (?2::text IS NULL OR id = ?2::text::uuid)
   AND (?3::text IS NULL
        OR @contains(reason, ?3))
   AND (?4::timestamptz IS NULL OR received_at >= ?4::timestamptz)
   AND (?5::timestamptz IS NULL OR received_at < ?5::timestamptz)
   AND arrival > ?6::uuid
 ORDER BY arrival
 LIMIT ?7::bigint
