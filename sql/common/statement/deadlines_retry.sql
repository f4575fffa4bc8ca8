-- Resets the attempts of the matching failed deadlines and makes them due.
-- ?1 id  ?2 saga type  ?3 saga id  ?4 name  ?5 status  ?6 due before (each NULL: any)
-- ?7 text  ?8 due since  ?9 due until (each NULL: any)
-- ?10 now  ?11 after id  ?12 up to id
-- ?13 whether all of them are selected  ?14 the selected ids
UPDATE ${saga_deadlines_table}
   SET status = 'PENDING', attempts = 0, failure_reason = NULL,
       failure_class = NULL, stack_trace = NULL, next_retry_at = ?10::timestamptz
 WHERE id > ?11::text::uuid AND id <= ?12::text::uuid
   AND (?1::text IS NULL OR id = ?1::text::uuid)
   AND (?2::text IS NULL OR saga_type = ?2::text)
   AND (?3::text IS NULL OR saga_id = ?3::text)
   AND (?4::text IS NULL OR name = ?4::text)
   AND (?5::text IS NULL OR status = ?5::text)
   AND (?6::timestamptz IS NULL OR due_at < ?6::timestamptz)
   AND (?7::text IS NULL
        OR @contains(saga_id, ?7) OR @contains(name, ?7) OR @contains(failure_reason, ?7))
   AND (?8::timestamptz IS NULL OR due_at >= ?8::timestamptz)
   AND (?9::timestamptz IS NULL OR due_at < ?9::timestamptz)
   AND status IN ('FAILED', 'DEAD_LETTER')
   AND (?13::boolean OR @in_list(id, ?14, uuid))
