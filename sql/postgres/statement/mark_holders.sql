-- The open transactions with an id below the horizon that have drawn a
-- position. nextval locks the sequence until the transaction ends, and the lock
-- is released only after the commit is visible. A holder with an unknown id
-- counts too. pg_locks shows ids without their epoch. Reading the sequence's
-- value takes the same lock. A reader of pg_sequences without an id is
-- therefore ignored, and so is every holder when all awaited positions are
-- committed.
-- not for: sqlite mysql
-- ?1 topic  ?2 horizon
-- Gives: pid or NULL, name of a prepared transaction or NULL, user,
-- application, seconds since the transaction began, its virtual id, and the
-- least and the most microseconds for which it can have held its position. The
-- times are NULL if the server hides them.
WITH locks AS MATERIALIZED (
    SELECT * FROM pg_catalog.pg_locks
), next AS (
    SELECT pg_snapshot_xmax(pg_current_snapshot())::text::bigint AS id
), holders AS (
    SELECT h.pid, h.relation, h.virtualtransaction,
           (SELECT min(x.transactionid::text::bigint
                       + next.id - next.id % 4294967296
                       + CASE WHEN x.transactionid::text::bigint
                                   - next.id % 4294967296 > 2147483648
                              THEN -4294967296
                              WHEN next.id % 4294967296
                                   - x.transactionid::text::bigint > 2147483648
                              THEN 4294967296
                              ELSE 0 END)
              FROM locks AS x
             WHERE x.locktype = 'transactionid' AND x.granted
               AND x.mode = 'ExclusiveLock'
               AND x.virtualtransaction = h.virtualtransaction
               AND x.pid IS NOT DISTINCT FROM h.pid) AS id,
           h.virtualtransaction IN (
               SELECT v.virtualtransaction FROM locks AS v
                WHERE v.relation = 'pg_catalog.pg_sequences'::regclass) AS reads
      FROM locks AS h, next
     WHERE h.locktype = 'relation' AND h.granted
       AND h.mode <> 'AccessShareLock'
       AND h.database = (SELECT oid FROM pg_catalog.pg_database
                          WHERE datname = current_database())
       AND h.relation = CASE ?1::text
                        WHEN 'event-store' THEN
                            '${event_store_global_position_table}'::regclass
                        WHEN 'event-capture' THEN
                            '${event_capture_global_position_table}'::regclass
                        WHEN 'read-model-topics' THEN
                            '${read_model_capture_positions_table}'::regclass
                        END
       AND h.pid IS DISTINCT FROM pg_backend_pid()
), awaited AS (
    SELECT generate_series(
               m.high_water_mark + 1,
               CASE WHEN m.pending_horizon = ?2::bigint THEN m.pending_end
                    ELSE pg_sequence_last_value(
                             (SELECT relation FROM holders LIMIT 1))
               END) AS position
      FROM ${high_water_mark_store_table} AS m
     WHERE m.topic_name = ?1::text
)
SELECT h.pid, p.gid::text, coalesce(a.usename, p.owner)::text,
       a.application_name::text,
       extract(epoch FROM clock_timestamp()
                          - coalesce(a.xact_start, p.prepared))::bigint,
       h.virtualtransaction,
       (extract(epoch FROM clock_timestamp() - coalesce(
            p.prepared,
            CASE WHEN a.state LIKE 'idle in transaction%' THEN a.state_change END))
        * 1000000)::bigint,
       (extract(epoch FROM clock_timestamp() - a.xact_start) * 1000000)::bigint
  FROM holders AS h
  LEFT JOIN pg_catalog.pg_stat_activity AS a ON a.pid = h.pid
  LEFT JOIN pg_catalog.pg_prepared_xacts AS p
    ON h.pid IS NULL
   AND p.transaction::text::bigint = h.id % 4294967296
 WHERE coalesce(h.id < ?2::bigint, NOT h.reads)
   AND (SELECT true
          FROM awaited AS w
         WHERE CASE ?1::text
               WHEN 'event-store' THEN
                   (SELECT true FROM ${event_store_table} AS e
                     WHERE e.global_position = w.position)
               WHEN 'event-capture' THEN
                   (SELECT true FROM ${event_capture_records_table} AS c
                     WHERE c.global_position = w.position)
               END IS NULL
         LIMIT 1)
 ORDER BY coalesce(a.xact_start, p.prepared)
