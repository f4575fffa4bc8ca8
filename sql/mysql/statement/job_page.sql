-- ?1 listener  ?2 status  ?3, ?4 after this time and id  ?5 limit
SELECT id, listener, event_type, event_id, event_size, ordering_key, created_at,
       status, due_at, attempts, claim_token, last_error, last_attempt_at, retried_at,
       priority, unique_text, gave_up, hook_tries, stack_trace, lock_waits, confirmed_calls,
       lease_expired
  FROM ${jobs_table} FORCE INDEX (idx_${jobs_table}_due)
 WHERE listener = ?1 AND status = ?2
   AND due_at >= ?3 AND (due_at, id) > (?3, ?4)
 ORDER BY due_at, id
 LIMIT ?5
