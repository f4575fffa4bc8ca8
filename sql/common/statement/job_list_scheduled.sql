-- job_list.sql for scheduled jobs, whose due_at equals created_at and is indexed.
SELECT id::text
  FROM ${jobs_table} AS j
 WHERE listener = ?1::text AND status = ?2::text
   AND (?3::text IS NULL OR event_type = ?3::text)
   AND (?4::text IS NULL OR ordering_key = ?4::text)
   AND (?5::text IS NULL
        OR @contains(ordering_key, ?5) OR @contains(event_type, ?5) OR @contains(last_error, ?5))
   AND (?6::timestamptz IS NULL OR created_at >= ?6::timestamptz)
   AND (?7::timestamptz IS NULL OR created_at < ?7::timestamptz)
   AND due_at >= ?8::timestamptz AND (due_at, j.id) > (?8::timestamptz, ?9::uuid)
 ORDER BY due_at, j.id
 LIMIT ?10::bigint
