-- The transactions that hold a source's sequence, oldest first. nextval takes
-- the lock, and it is released only after the commit is visible. Reading
-- pg_sequences takes the same lock, so such a reader counts only once it has
-- written something.
-- not for: sqlite mysql
-- ?1 the sequence's id
-- Gives: the transaction's id, 1 if it is prepared, and a description.
WITH locks AS MATERIALIZED (SELECT * FROM pg_catalog.pg_locks)
SELECT l.virtualtransaction, (l.pid IS NULL)::int,
       coalesce('the open transaction of process ' || l.pid
                || coalesce(' (user ' || a.usename || ')', ''),
                'a prepared transaction')
  FROM locks AS l
  LEFT JOIN pg_catalog.pg_stat_activity AS a ON a.pid = l.pid
 WHERE l.locktype = 'relation' AND l.relation = ?1::bigint::oid
   AND l.granted AND l.mode <> 'AccessShareLock'
   AND l.database = (SELECT oid FROM pg_catalog.pg_database
                      WHERE datname = current_database())
   AND (l.virtualtransaction NOT IN (
            SELECT v.virtualtransaction FROM locks AS v
             WHERE v.relation = 'pg_catalog.pg_sequences'::regclass)
        OR l.virtualtransaction IN (
            SELECT x.virtualtransaction FROM locks AS x
             WHERE x.locktype = 'transactionid'))
 ORDER BY a.xact_start NULLS FIRST
