-- Raises the generation of a consumer's leases, except those of some instances.
-- Each holder's next transaction fails, and it reads its leases again.
-- ?1 consumer type  ?2 its name  ?3 the instances
UPDATE ${partition_ownership_table}
   SET generation = generation + 1
 WHERE consumer_type = ?1::text AND consumer_name = ?2::text
   AND (instance_id IS NULL OR NOT (@in_list(instance_id, ?3, text)))
