-- Has a row if another live instance runs the consumer, and either has a lower
-- id or this instance is no member.
-- ?1 consumer type  ?2 its name  ?3 this instance
SELECT 1
  FROM ${partition_members_table} AS m
  JOIN ${partition_instances_table} AS i ON i.instance_id = m.instance_id
 WHERE m.consumer_type = ?1::text AND m.consumer_name = ?2::text
   AND i.expires_at > @now
   AND (m.instance_id < ?3::text OR NOT EXISTS (
       SELECT 1 FROM ${partition_members_table} AS own
        WHERE own.consumer_type = ?1::text AND own.consumer_name = ?2::text
          AND own.instance_id = ?3::text))
 LIMIT 1
