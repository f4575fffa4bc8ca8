-- A lock that blocks appends to the listed tables, because it is held or
-- awaited on a table, an index or a partition. Autovacuum is ignored: it
-- releases such a lock for any session that waits. Transactions are given by
-- their virtual ids, separated by spaces.
-- not for: sqlite mysql
-- ?1 tables and sequences  ?2 the blockers of the previous check, or NULL
-- Gives: the table, the session or NULL, whether it is among those blockers,
-- all blockers, and the transactions that wait for them or NULL.
WITH locks AS MATERIALIZED (
    SELECT t.id, l.granted, l.pid, l.virtualtransaction AS owner,
           l.mode NOT IN ('AccessShareLock', 'RowShareLock', 'RowExclusiveLock') AS blocks
      FROM pg_catalog.pg_locks AS l
     CROSS JOIN LATERAL (
           SELECT coalesce((SELECT i.indrelid FROM pg_catalog.pg_index AS i
                             WHERE i.indexrelid = l.relation), l.relation) AS id
           OFFSET 0) AS own
      JOIN (SELECT to_regclass(name) AS id FROM unnest(?1::text[]) AS name) AS t
        ON t.id = own.id
        OR t.id IN (SELECT pg_catalog.pg_partition_ancestors(own.id))
     WHERE l.locktype = 'relation' AND l.mode NOT IN ('ShareUpdateExclusiveLock', 'SIReadLock')
       AND NOT (l.granted AND l.mode IN ('AccessShareLock', 'RowShareLock', 'RowExclusiveLock'))
       AND l.database = (SELECT oid FROM pg_catalog.pg_database
                          WHERE datname = current_database())
)
SELECT l.id::text, l.pid::bigint,
       coalesce(l.owner = ANY (string_to_array(?2::text, ' ')), false) AS lasts,
       string_agg(l.owner, ' ') OVER (),
       (SELECT string_agg(w.owner, ' ') FROM locks AS w WHERE NOT w.blocks)
  FROM locks AS l
 WHERE l.blocks
   AND (l.pid IS NULL
        OR EXISTS (SELECT FROM pg_catalog.pg_stat_get_activity(l.pid) AS a
                    WHERE a.usesysid IS NOT NULL))
 ORDER BY lasts DESC, l.granted DESC
 LIMIT 1
