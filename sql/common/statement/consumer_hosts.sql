-- How many live instances run a consumer, and their latest heartbeat or NULL.
-- ?1 consumer type  ?2 its name
SELECT COUNT(*), MAX(i.last_heartbeat)
  FROM ${partition_members_table} AS m
  JOIN ${partition_instances_table} AS i ON i.instance_id = m.instance_id
 WHERE m.consumer_type = ?1::text AND m.consumer_name = ?2::text
   AND i.expires_at > @now
