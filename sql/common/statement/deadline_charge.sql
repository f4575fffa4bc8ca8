-- Records the failed attempt of a process that died in a deadline's handler. An
-- attempt that was recorded in advance only gets its real reason.
-- ?1 id  ?2 attempts, including this one  ?3 status  ?4 next retry time
-- ?5 the reason  ?6 the class that was recorded in advance  ?7 the class
UPDATE ${saga_deadlines_table}
   SET attempts = ?2::integer, status = ?3::text,
       next_retry_at = ?4::timestamptz, failure_reason = ?5::text,
       failure_class = ?7::text, stack_trace = NULL
 WHERE id = ?1::text::uuid AND status <> 'DEAD_LETTER'
   AND (attempts < ?2::integer
        OR attempts = ?2::integer AND failure_class = ?6::text)
