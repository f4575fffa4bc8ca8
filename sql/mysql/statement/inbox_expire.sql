-- ?1 older than  ?2 limit
DELETE FROM ${inbox_table}
 WHERE received_at < ?1
 ORDER BY received_at
 LIMIT ?2
