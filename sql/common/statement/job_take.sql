-- ?1 listener  ?2 status  ?3 due by  ?4 limit
SELECT id, listener, event_type, event_id, event_size, ordering_key, created_at,
       status, due_at, attempts, claim_token, last_error, last_attempt_at, retried_at,
       priority, unique_text, gave_up, hook_tries, stack_trace, lock_waits, confirmed_calls,
       lease_expired
  FROM ${jobs_table}
 WHERE listener = ?1::text AND status = ?2::text AND due_at <= ?3::timestamptz
 ORDER BY due_at, id
 LIMIT ?4::bigint @for_update_skip_locked
