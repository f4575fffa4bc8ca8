-- Mark the job requests that an operator has retried.
-- statement: convert
UPDATE ${job_requests_table} SET retried = TRUE, last_error = NULL
 WHERE status = 'pending' AND last_error IS NOT NULL
