-- Has a row if a live worker of another host runs the consumer.
-- ?1 consumer type  ?2 its name  ?3 this host
SELECT 1
  FROM ${partition_members_table} AS m
  JOIN ${partition_instances_table} AS i ON i.instance_id = m.instance_id
  JOIN ${workers_table} AS w ON w.instance_id = m.instance_id
 WHERE m.consumer_type = ?1::text AND m.consumer_name = ?2::text
   AND i.expires_at > @now AND w.host_id <> ?3::text
 LIMIT 1
