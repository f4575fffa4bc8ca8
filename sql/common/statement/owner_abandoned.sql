-- The consumers that no live instance runs, while a host waits for their owner.
-- ?1 the earliest time that counts as waiting
-- Gives: consumer type, its name, the reason or NULL.
SELECT c.consumer_type, c.consumer_name, v.error
  FROM ${consumers_table} AS c
  JOIN ${script_versions_table} AS v ON v.id = c.id
 WHERE v.seen_at > v.loaded_at AND v.seen_at > ?1::timestamptz
   AND NOT EXISTS (
       SELECT 1
         FROM ${partition_members_table} AS m
         JOIN ${partition_instances_table} AS i ON i.instance_id = m.instance_id
        WHERE m.consumer_type = c.consumer_type
          AND m.consumer_name = c.consumer_name AND i.expires_at > @now)
 ORDER BY c.consumer_type, c.consumer_name
