-- The given instances that have expired. The transaction already holds the
-- write lock.
-- ?1 instances
-- Gives: instance.
SELECT instance_id
  FROM ${partition_instances_table}
 WHERE instance_id IN (SELECT value FROM json_each(?1))
   AND (expires_at <= @now
        OR 2 * julianday(last_heartbeat) - julianday(expires_at) > julianday('now'))
 ORDER BY instance_id
