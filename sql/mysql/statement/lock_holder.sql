-- It needs the privilege PROCESS. The server does not show the holders of
-- metadata locks by default.
SELECT id, description FROM (
    SELECT CAST(p.id AS SIGNED) AS id, holder.trx_state = 'LOCK WAIT' AS waits,
           COALESCE(CONCAT('user ', p.user, ', from ', p.host),
                    'a prepared transaction; see XA RECOVER') AS description
      FROM information_schema.innodb_trx AS waiter
      JOIN information_schema.innodb_lock_waits AS w
        ON w.requesting_trx_id = waiter.trx_id
      JOIN information_schema.innodb_trx AS holder
        ON holder.trx_id = w.blocking_trx_id AND holder.trx_lock_structs > 0
      LEFT JOIN information_schema.processlist AS p
        ON p.id = holder.trx_mysql_thread_id
     WHERE waiter.trx_mysql_thread_id = ?1 AND holder.trx_mysql_thread_id <> ?1
     UNION ALL
    SELECT NULL, 2, state
      FROM information_schema.processlist
     WHERE id = ?1 AND state LIKE 'Waiting for%lock') AS holders
 ORDER BY waits
 LIMIT 1
