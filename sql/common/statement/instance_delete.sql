-- Deletes instances.
-- ?1 instances
DELETE FROM ${partition_instances_table}
 WHERE @in_list(instance_id, ?1, text)
