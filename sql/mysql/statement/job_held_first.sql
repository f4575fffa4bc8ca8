-- For the first pending jobs, 1 if the job must wait for its key, or else 0. The
-- condition is that of job_held.sql.
-- ?1 listener  ?2 limit
SELECT j.id, CASE WHEN
       (SELECT 1
          FROM JSON_TABLE('["running", "failed", "failing", "delayed", "blocked", "pending", "held"]',
                          '$[*]' COLUMNS (v @text_column PATH '$')) AS s
               STRAIGHT_JOIN ${jobs_table} AS e FORCE INDEX (idx_${jobs_table}_key) ON e.status = s.v
         WHERE e.ordering_key = j.ordering_key AND e.listener = j.listener
           AND (e.status = 'running' OR (e.created_at, e.id) < (j.created_at, j.id))
         LIMIT 1) = 1
    OR (j.created_at, j.id) >
       (SELECT d.created_at, d.id FROM ${jobs_table} AS d FORCE INDEX (idx_${jobs_table}_key)
         WHERE d.ordering_key = j.ordering_key AND d.listener = j.listener AND d.status = 'scheduled'
         ORDER BY d.ordering_key, d.listener, d.status, d.created_at, d.id LIMIT 1)
       THEN 1 ELSE 0 END
  FROM (SELECT id, listener, ordering_key, created_at FROM ${jobs_table} FORCE INDEX (idx_${jobs_table}_due)
         WHERE listener = ?1 AND status = 'pending'
         ORDER BY due_at, id LIMIT ?2) AS j
