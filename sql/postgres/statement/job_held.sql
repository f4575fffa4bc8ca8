-- Those of the jobs that must wait for another job with their key.
-- The expression on listener selects the key index, whatever the statistics say.
-- ?1 ids
SELECT j.id
  FROM ${jobs_table} AS j
 WHERE @in_list(j.id, ?1, uuid)
   AND coalesce(
       (SELECT 1 FROM ${jobs_table} AS r
         WHERE r.ordering_key = j.ordering_key AND r.listener || '' = j.listener
           AND r.status <> 'done' AND r.status = 'running' LIMIT 1),
       (SELECT 1 FROM ${jobs_table} AS e
         WHERE e.ordering_key = j.ordering_key AND e.listener || '' = j.listener
           AND e.status <> 'done'
           AND e.status IN ('pending', 'delayed', 'held', 'scheduled', 'blocked', 'failing', 'failed')
           AND e.created_at <= j.created_at
           AND (e.created_at, e.id) < (j.created_at, j.id) LIMIT 1)) = 1
