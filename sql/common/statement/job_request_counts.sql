-- The number of requests in each status, and the time of the oldest.
SELECT status, COUNT(*), MIN(requested_at) FROM ${job_requests_table}
 GROUP BY status
