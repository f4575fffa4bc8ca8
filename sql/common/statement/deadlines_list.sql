-- Lists deadlines for an operator, earliest first.
-- ?1 id  ?2 saga type  ?3 saga id  ?4 name  ?5 status  ?6 due before (each NULL: any)
-- ?7 text  ?8 due since  ?9 due until (each NULL: any)
-- ?10 limit  ?11, ?12 after this due time and id, or NULL
SELECT id::text, instance_id::text, saga_type, saga_id, name, partition_no, due_at,
       status, attempts, next_retry_at, failure_reason, payload_json,
       metadata_json, stack_trace
  FROM ${saga_deadlines_table} AS d
 WHERE (?1::text IS NULL OR id = ?1::text::uuid)
   AND (?2::text IS NULL OR saga_type = ?2::text)
   AND (?3::text IS NULL OR saga_id = ?3::text)
   AND (?4::text IS NULL OR name = ?4::text)
   AND (?5::text IS NULL OR status = ?5::text)
   AND (?6::timestamptz IS NULL OR due_at < ?6::timestamptz)
   AND (?7::text IS NULL
        OR @contains(saga_id, ?7) OR @contains(name, ?7) OR @contains(failure_reason, ?7))
   AND (?8::timestamptz IS NULL OR due_at >= ?8::timestamptz)
   AND (?9::timestamptz IS NULL OR due_at < ?9::timestamptz)
   AND (?11::timestamptz IS NULL OR due_at > ?11::timestamptz
        OR (due_at = ?11::timestamptz AND d.id > ?12::text::uuid))
 ORDER BY due_at, d.id
 LIMIT ?10::bigint
