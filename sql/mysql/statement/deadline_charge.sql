-- Records the failed attempt of a process that died in a deadline's handler. An
-- attempt that was recorded in advance only gets its real reason.
-- ?1 id  ?2 attempts, including this one  ?3 status  ?4 next retry time
-- ?5 the reason  ?6 the class that was recorded in advance  ?7 the class
UPDATE ${saga_deadlines_table}
   SET status = ?3, next_retry_at = ?4, failure_reason = ?5, attempts = ?2,
       failure_class = ?7, stack_trace = NULL
 WHERE id = ?1 AND status <> 'DEAD_LETTER'
   AND (attempts < ?2 OR attempts = ?2 AND failure_class = ?6)
