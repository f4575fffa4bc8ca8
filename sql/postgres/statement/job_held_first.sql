-- For the first pending jobs, 1 if the job must wait for its key, or else 0. The
-- condition is that of job_held.sql.
-- not for: sqlite h2 hsqldb
-- ?1 listener  ?2 limit
SELECT j.id, CASE WHEN
       coalesce(
       (SELECT 1 FROM ${jobs_table} AS r
         WHERE r.ordering_key = j.ordering_key AND r.listener || '' = j.listener
           AND r.status <> 'done' AND r.status = 'running' LIMIT 1),
       (SELECT 1 FROM ${jobs_table} AS e
         WHERE e.ordering_key = j.ordering_key AND e.listener || '' = j.listener
           AND e.status <> 'done'
           AND e.status IN ('pending', 'delayed', 'held', 'scheduled', 'blocked', 'failing', 'failed')
           AND e.created_at <= j.created_at
           AND (e.created_at, e.id) < (j.created_at, j.id) LIMIT 1)) = 1
       THEN 1 ELSE 0 END
  FROM (SELECT id, listener, ordering_key, created_at FROM ${jobs_table}
         WHERE listener = ?1::text AND status = 'pending'
         ORDER BY due_at, id LIMIT ?2::bigint) AS j
