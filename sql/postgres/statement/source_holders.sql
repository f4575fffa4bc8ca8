-- The transactions that hold a source's sequence, oldest first. nextval takes
-- the lock, and it is released only after the commit is visible. Reading
-- pg_sequences takes the same lock, so a transaction that has read that view
-- and written nothing may or may not hold a position.
-- not for: sqlite mysql
-- ?1 the sequence's id
-- Gives: the transaction's id, 1 if it is prepared, a description, and 1 for
-- such a reader.
WITH locks AS MATERIALIZED (SELECT * FROM pg_catalog.pg_locks)
SELECT l.virtualtransaction, (l.pid IS NULL)::int,
       coalesce('the open transaction of process ' || l.pid
                || coalesce(' (user ' || a.usename || ')', ''),
                'a prepared transaction'),
       (l.virtualtransaction IN (
            SELECT v.virtualtransaction FROM locks AS v
             WHERE v.relation = 'pg_catalog.pg_sequences'::regclass)
        AND l.virtualtransaction NOT IN (
            SELECT x.virtualtransaction FROM locks AS x
             WHERE x.locktype = 'transactionid'))::int
  FROM locks AS l
  LEFT JOIN pg_catalog.pg_stat_activity AS a ON a.pid = l.pid
 WHERE l.locktype = 'relation' AND l.relation = ?1::bigint::oid
   AND l.granted AND l.mode <> 'AccessShareLock'
   AND l.database = (SELECT oid FROM pg_catalog.pg_database
                      WHERE datname = current_database())
 ORDER BY a.xact_start NULLS FIRST
