-- The same as locked_table_holder, from MariaDB's plugin metadata_lock_info.
-- not for: postgres sqlite mysql8
-- ?1 table
SELECT CONCAT('session ', l.thread_id,
              COALESCE(CONCAT(' (user ', p.user, ', from ', p.host, ')'), ''))
  FROM information_schema.metadata_lock_info AS l
  LEFT JOIN information_schema.processlist AS p ON p.id = l.thread_id
 WHERE @name(l.table_schema) = CONVERT(DATABASE() USING utf8mb4) COLLATE utf8mb4_general_ci AND @name(l.table_name) = @name(?1)
   AND l.lock_mode IN ('MDL_EXCLUSIVE', 'MDL_SHARED_NO_READ_WRITE')
 LIMIT 1
