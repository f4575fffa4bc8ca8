-- Give the times of job requests a time zone.
-- statement: convert
-- Before 0.5.0, requested_at was in the application's unknown zone. Such a request
-- counts from now, so that its job is never early.
UPDATE ${job_requests_table} SET requested_at = @now
 WHERE REPLACE(CAST(requested_at AS VARCHAR(40)), '-', '+') NOT LIKE '%:%+%';
ALTER TABLE ${job_requests_table} ALTER COLUMN requested_at SET DATA TYPE TIMESTAMP(6) WITH TIME ZONE;
ALTER TABLE ${job_requests_table} ALTER COLUMN requested_at SET DEFAULT CURRENT_TIMESTAMP(6)
