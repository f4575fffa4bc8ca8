-- Other transactions that hold a snapshot of this database, as "SESSION (TRANSACTION)".
-- The start time identifies a transaction, because trx_id changes at its first write.
SELECT CONCAT(p.id, ' (', t.trx_started, ')')
  FROM information_schema.innodb_trx AS t
  JOIN information_schema.processlist AS p ON p.id = t.trx_mysql_thread_id
 WHERE p.db = DATABASE() AND p.id <> CONNECTION_ID()
   AND t.trx_isolation_level = 'REPEATABLE READ'
 ORDER BY p.id
