-- Counts the jobs that job_list.sql selects.
-- ?1 listener  ?2 status
-- ?3 type  ?4 key  ?5 text  ?6 created since  ?7 created until (each NULL: any)
SELECT count(*)
  FROM ${jobs_table}
 WHERE listener = ?1::text AND status = ?2::text
   AND (?3::text IS NULL OR event_type = ?3::text)
   AND (?4::text IS NULL OR ordering_key = ?4::text)
   AND (?5::text IS NULL
        OR @contains(ordering_key, ?5) OR @contains(event_type, ?5) OR @contains(last_error, ?5))
   AND (?6::timestamptz IS NULL OR created_at >= ?6::timestamptz)
   AND (?7::timestamptz IS NULL OR created_at < ?7::timestamptz)
