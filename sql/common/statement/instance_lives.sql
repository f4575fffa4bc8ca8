-- Has a row if the instance has not expired.
-- ?1 instance id
SELECT 1 FROM ${partition_instances_table}
 WHERE instance_id = ?1::text AND expires_at > @now
