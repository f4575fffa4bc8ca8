-- It needs SELECT on these two tables of performance_schema.
SELECT CAST(holder.processlist_id AS SIGNED),
       COALESCE(CONCAT('user ', holder.processlist_user, ', from ',
                       CONVERT(holder.processlist_host USING utf8mb4)),
                waiter.processlist_state, '')
  FROM performance_schema.threads AS waiter
  LEFT JOIN performance_schema.data_lock_waits AS w
    ON w.requesting_thread_id = waiter.thread_id
  LEFT JOIN performance_schema.threads AS holder
    ON holder.thread_id = w.blocking_thread_id
 WHERE waiter.processlist_id = ?1
   AND (w.requesting_thread_id IS NOT NULL
        OR waiter.processlist_state LIKE 'Waiting for%lock')
 ORDER BY holder.thread_id IN (SELECT requesting_thread_id
                                 FROM performance_schema.data_lock_waits)
 LIMIT 1
