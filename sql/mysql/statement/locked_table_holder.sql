-- The session whose lock keeps readers from a table, or else the one that awaits
-- such a lock. It needs SELECT on these two tables, and the instrument
-- wait/lock/metadata/sql/mdl, which MariaDB does not enable by default.
-- not for: postgres sqlite
-- ?1 table
SELECT CONCAT('session ', t.processlist_id, ' (user ', t.processlist_user, ', from ',
              CONVERT(t.processlist_host USING utf8mb4), ')',
              IF(l.lock_status = 'GRANTED', '', ', which waits for an open transaction'))
  FROM performance_schema.metadata_locks AS l
  JOIN performance_schema.threads AS t ON t.thread_id = l.owner_thread_id
 WHERE l.object_type = 'TABLE' AND @name(l.object_schema) = CONVERT(DATABASE() USING utf8mb4) COLLATE utf8mb4_general_ci
   AND @name(l.object_name) = @name(?1)
   AND l.lock_type IN ('EXCLUSIVE', 'SHARED_NO_READ_WRITE')
 ORDER BY l.lock_status = 'GRANTED' DESC
 LIMIT 1
