-- Let the former names of job handlers claim jobs again.
-- statement: convert
-- A start time in the fourth millennium marked such a name.
UPDATE ${job_listeners_table} SET rate_at = NULL WHERE rate_at > '2900-01-01 00:00:00'
