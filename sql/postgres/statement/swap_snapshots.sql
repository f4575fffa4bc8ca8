-- Other transactions that hold a snapshot of this database, as "SESSION (TRANSACTION)".
-- Every role can read these columns. Vacuum returns no rows to a client.
SELECT format('%s (%s)', a.pid, l.virtualxid)
  FROM pg_catalog.pg_stat_activity AS a
  JOIN pg_catalog.pg_locks AS l ON l.pid = a.pid AND l.virtualxid = l.virtualtransaction
 WHERE a.datname = current_database() AND a.pid <> pg_backend_pid()
   AND a.backend_xmin IS NOT NULL AND a.usesysid IS NOT NULL
   AND a.pid NOT IN (SELECT pid FROM pg_catalog.pg_stat_progress_vacuum)
 ORDER BY a.pid
