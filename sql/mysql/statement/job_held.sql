-- Those of the jobs that must wait for another job with their key. The join with
-- the statuses keeps the search away from the key's completed jobs. Of the
-- scheduled jobs, which may be many, only the first is read.
-- ?1 ids
SELECT j.id
  FROM JSON_TABLE(?1, '$[*]' COLUMNS (v @uuid_column PATH '$')) AS these
       STRAIGHT_JOIN ${jobs_table} AS j ON j.id = these.v
 WHERE (SELECT 1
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
