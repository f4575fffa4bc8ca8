-- Hold back the job cancellations that later requests have overtaken.
-- statement: convert
-- Releases before 0.4.0 did not know this type, and continued with the next request.
UPDATE ${job_requests_table}
   SET status = 'failed',
       last_error = 'a host older than 0.4.0 has passed this request, so it could now cancel later jobs; retry or delete it'
 WHERE status = 'blocked' AND event_type = 'moontide.cancel_jobs'
