-- The listed tables that cannot be read, because a session holds or awaits an
-- exclusive lock on the table, one of its indexes or one of its partitions.
-- not for: sqlite mysql
-- ?1 tables
-- Gives: the table and a description of that session.
WITH locks AS MATERIALIZED (
    SELECT l.relation, l.pid, l.granted
      FROM pg_catalog.pg_locks AS l
      JOIN pg_catalog.pg_database AS d ON d.oid = l.database
     WHERE l.locktype = 'relation' AND l.mode = 'AccessExclusiveLock'
       AND d.datname = current_database()
), sessions AS (
    SELECT pid, 'session ' || pid || ' ('
                || concat_ws(', ', 'user ' || usename,
                             'application ' || nullif(application_name, ''), state)
                || ')' AS description
      FROM pg_catalog.pg_stat_activity
)
SELECT DISTINCT ON (t.id) t.id::text,
       CASE WHEN l.pid IS NULL THEN 'a prepared transaction (see pg_prepared_xacts)'
       ELSE s.description || coalesce(
           (SELECT ', which waits for ' || b.description FROM sessions AS b
             WHERE NOT l.granted AND b.pid = ANY (pg_catalog.pg_blocking_pids(l.pid))
             LIMIT 1), '')
       END
  FROM locks AS l
  LEFT JOIN pg_catalog.pg_index AS i ON i.indexrelid = l.relation
  LEFT JOIN pg_catalog.pg_inherits AS p ON p.inhrelid = coalesce(i.indrelid, l.relation)
  JOIN (SELECT to_regclass(name) AS id FROM unnest(?1::text[]) AS name) AS t
    ON t.id::oid IN (l.relation, i.indrelid, p.inhparent)
  LEFT JOIN sessions AS s ON s.pid = l.pid
 ORDER BY t.id, l.granted DESC
