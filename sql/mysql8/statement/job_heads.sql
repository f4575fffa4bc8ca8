-- The first due time of each status, in the order of enum job_status. MySQL sorts
-- all matching rows unless ORDER BY repeats the index's leading columns.
SELECT l.listener,
       (SELECT due_at FROM ${jobs_table} AS j FORCE INDEX (idx_${jobs_table}_due)
         WHERE j.listener = l.listener AND status = 'pending'
         ORDER BY j.listener, status, due_at LIMIT 1),
       (SELECT due_at FROM ${jobs_table} AS j FORCE INDEX (idx_${jobs_table}_due)
         WHERE j.listener = l.listener AND status = 'delayed'
         ORDER BY j.listener, status, due_at LIMIT 1),
       (SELECT due_at FROM ${jobs_table} AS j FORCE INDEX (idx_${jobs_table}_due)
         WHERE j.listener = l.listener AND status = 'held'
         ORDER BY j.listener, status, due_at LIMIT 1),
       (SELECT due_at FROM ${jobs_table} AS j FORCE INDEX (idx_${jobs_table}_due)
         WHERE j.listener = l.listener AND status = 'scheduled'
         ORDER BY j.listener, status, due_at LIMIT 1),
       (SELECT due_at FROM ${jobs_table} AS j FORCE INDEX (idx_${jobs_table}_due)
         WHERE j.listener = l.listener AND status = 'failing'
         ORDER BY j.listener, status, due_at LIMIT 1),
       (SELECT due_at FROM ${jobs_table} AS j FORCE INDEX (idx_${jobs_table}_due)
         WHERE j.listener = l.listener AND status = 'running'
         ORDER BY j.listener, status, due_at LIMIT 1),
       (SELECT due_at FROM ${jobs_table} AS j FORCE INDEX (idx_${jobs_table}_due)
         WHERE j.listener = l.listener AND status = 'blocked'
         ORDER BY j.listener, status, due_at LIMIT 1),
       (SELECT due_at FROM ${jobs_table} AS j FORCE INDEX (idx_${jobs_table}_due)
         WHERE j.listener = l.listener AND status = 'failed'
         ORDER BY j.listener, status, due_at LIMIT 1),
       l.paused_at, l.rate_at
  FROM ${job_listeners_table} AS l
 ORDER BY l.listener
