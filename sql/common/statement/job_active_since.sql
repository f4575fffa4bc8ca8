-- One row if a job has held a lease or has ended after the time.
-- ?1 listener  ?2 time
SELECT 1 FROM ${jobs_table}
 WHERE listener = ?1::text AND status IN ('running', 'done', 'failed') AND due_at > ?2::timestamptz
 LIMIT 1
