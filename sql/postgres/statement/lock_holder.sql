-- The session at the head of the queue of locks in which a session waits. It
-- gives no row unless that session waits for a lock. A role may be denied the
-- holder's state. The holder's statement is omitted, because it may hold data.
-- not for: sqlite
-- ?1 session id
-- Gives: session id or NULL, description.
WITH RECURSIVE blockers (pid) AS (
    SELECT unnest(pg_catalog.pg_blocking_pids(?1::bigint::integer))
     UNION
    SELECT unnest(pg_catalog.pg_blocking_pids(pid)) FROM blockers)
SELECT nullif(b.pid, 0)::bigint,
       CASE WHEN b.pid = 0 THEN 'a prepared transaction; see pg_prepared_xacts'
       ELSE concat_ws(', ', 'user ' || a.usename,
                      'application ' || nullif(a.application_name, ''), a.state)
       END
  FROM blockers AS b
  LEFT JOIN pg_catalog.pg_stat_activity AS a ON a.pid = b.pid
 WHERE b.pid <> ?1::bigint
 ORDER BY cardinality(pg_catalog.pg_blocking_pids(b.pid)), a.xact_start
 LIMIT 1
