-- ?1 ids
SELECT id, listener, event_type, event_id, event_size, ordering_key, created_at,
       status, due_at, attempts, claim_token, last_error, last_attempt_at, retried_at
  FROM ${jobs_table}
 WHERE @in_list(id, ?1, uuid) @for_update
