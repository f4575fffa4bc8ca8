-- The first pending request, and the first blocked one that this host can emit.
-- ?1 event types
SELECT (SELECT arrival FROM ${job_requests_table}
         WHERE status = 'pending' ORDER BY arrival LIMIT 1),
       (SELECT MIN(arrival) FROM ${job_requests_table}
         WHERE status = 'blocked' AND @in_list(event_type, ?1, text))
