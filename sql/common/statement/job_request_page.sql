-- Requests in their order of arrival. It locks nothing, because on MySQL a
-- locking read would wait for the open transactions of applications.
-- ?1 status  ?2 first arrival  ?3 limit
SELECT arrival, id, event_type, requested_at, status, last_error, payload, options,
       attempts, claimed_at, retried
  FROM ${job_requests_table}
 WHERE status = ?1 AND arrival >= ?2
 ORDER BY arrival
 LIMIT ?3
