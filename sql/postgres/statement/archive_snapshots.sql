-- A session whose snapshot may be older than the closing of a stream. The age of
-- a frozen row can be negative. Autovacuum has no user.
-- ?1 closed up to this position  ?2 and this time
-- not for: sqlite mysql
SELECT a.pid::bigint
  FROM pg_stat_activity AS a
 WHERE a.datname = current_database() AND a.pid <> pg_backend_pid()
   AND a.usesysid IS NOT NULL
   AND age(a.backend_xmin) >= (
       SELECT min(age(c.xmin)) FROM ${closed_streams_table} AS c
        WHERE c.archive_id IS NULL AND age(c.xmin) >= 0
          AND c.global_position <= ?1::bigint AND c.closed_at <= ?2::timestamptz)
 LIMIT 1
