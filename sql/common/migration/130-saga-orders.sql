-- Retry the operator requests that a host before 0.6.0 could not execute.
-- statement: convert
UPDATE ${saga_deadlines_table}
   SET status = 'PENDING', attempts = 0, failure_reason = NULL, next_retry_at = due_at
 WHERE status IN ('FAILED', 'DEAD_LETTER')
   AND failure_reason LIKE '%has no handler for its deadline _moontide:%'
