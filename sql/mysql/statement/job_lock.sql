-- ?1 ids
SELECT id, listener, event_type, event_id, event_size, ordering_key, created_at,
       status, due_at, attempts, claim_token, last_error, last_attempt_at, retried_at,
       priority, unique_text, gave_up, hook_tries, stack_trace, lock_waits, confirmed_calls,
       lease_expired
  FROM JSON_TABLE(?1, '$[*]' COLUMNS (v @uuid_column PATH '$')) AS these
       STRAIGHT_JOIN ${jobs_table} AS j ON j.id = these.v
       @for_update_of(j)
