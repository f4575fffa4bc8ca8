-- The first due time of each status, in the order of enum job_status.
SELECT l.listener,
       (SELECT due_at FROM ${jobs_table} AS j
         WHERE j.listener = l.listener AND status = 'pending' ORDER BY due_at LIMIT 1),
       (SELECT due_at FROM ${jobs_table} AS j
         WHERE j.listener = l.listener AND status = 'delayed' ORDER BY due_at LIMIT 1),
       (SELECT due_at FROM ${jobs_table} AS j
         WHERE j.listener = l.listener AND status = 'held' ORDER BY due_at LIMIT 1),
       (SELECT due_at FROM ${jobs_table} AS j
         WHERE j.listener = l.listener AND status = 'scheduled' ORDER BY due_at LIMIT 1),
       (SELECT due_at FROM ${jobs_table} AS j
         WHERE j.listener = l.listener AND status = 'failing' ORDER BY due_at LIMIT 1),
       (SELECT due_at FROM ${jobs_table} AS j
         WHERE j.listener = l.listener AND status = 'running' ORDER BY due_at LIMIT 1),
       (SELECT due_at FROM ${jobs_table} AS j
         WHERE j.listener = l.listener AND status = 'blocked' ORDER BY due_at LIMIT 1),
       (SELECT due_at FROM ${jobs_table} AS j
         WHERE j.listener = l.listener AND status = 'failed' ORDER BY due_at LIMIT 1),
       l.paused_at, l.rate_at
  FROM ${job_listeners_table} AS l
 ORDER BY l.listener
