-- Frees all leases of these instances.
-- ?1 instances
UPDATE ${partition_ownership_table}
   SET instance_id = NULL
 WHERE @in_list(instance_id, ?1, text)
