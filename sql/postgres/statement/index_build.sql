-- The session that builds an index on a query table concurrently, and the oldest transaction that it waits for.
-- It uses pg_locks, because the progress view hides the table from other roles. A session with
-- the lock of owed_index_claim also counts while it drops an unfinished index.
-- not for: sqlite mysql
-- ?1 table
-- Gives: pid, the awaited pid (0 for a prepared transaction) or NULL, its program or user.
SELECT l.pid::bigint, b.pid::bigint, coalesce(nullif(a.application_name, ''), a.usename::text, '')
  FROM pg_catalog.pg_locks AS l
  LEFT JOIN LATERAL unnest(pg_blocking_pids(l.pid)) AS b (pid) ON true
  LEFT JOIN pg_catalog.pg_stat_activity AS a ON a.pid = b.pid
 WHERE l.granted AND l.mode = 'ShareUpdateExclusiveLock'
   AND l.relation = to_regclass(quote_ident(lower(?1::text)))
   AND l.database = (SELECT oid FROM pg_catalog.pg_database WHERE datname = current_database())
   AND l.pid IN (SELECT pid FROM pg_catalog.pg_stat_progress_create_index
                 UNION ALL
                 SELECT pid FROM pg_catalog.pg_locks
                  WHERE locktype = 'advisory' AND classid = 1836019567 AND objsubid = 2 AND granted
                    AND objid = hashtext(current_schema() || '.' || lower(?1::text))::oid)
 ORDER BY a.xact_start
 LIMIT 1
