-- For each saga type: the number of deadlines in total, failed, dead and
-- overdue; the oldest overdue time; the next due time; the number of dead
-- internal ones; and why one waits for a projection.
-- ?1 time before which a deadline is overdue
SELECT saga_type, count(*),
       count(CASE WHEN status = 'FAILED' AND attempts > 0 THEN 1 END),
       count(CASE WHEN status = 'DEAD_LETTER' THEN 1 END),
       count(CASE WHEN next_retry_at < ?1::timestamptz THEN 1 END),
       min(CASE WHEN next_retry_at < ?1::timestamptz THEN next_retry_at END),
       min(next_retry_at),
       count(CASE WHEN status = 'DEAD_LETTER'
                   AND substr(name, 1, 9) = 'moontide:' THEN 1 END),
       min(CASE WHEN failure_reason LIKE 'held: read: %' THEN substr(failure_reason, 13) END)
  FROM ${saga_deadlines_table}
 GROUP BY saga_type
 ORDER BY saga_type
