-- ?1 listener
SELECT rate_at FROM ${job_listeners_table} WHERE listener = ?1::text @for_update
