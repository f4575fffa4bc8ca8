-- Deletes the oldest expired digests.
-- ?1 older than  ?2 limit
DELETE FROM ${command_digests_table}
 WHERE created_at < ?1
 ORDER BY created_at
 LIMIT ?2
