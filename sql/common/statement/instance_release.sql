-- Everything that some instances hold is free.
-- ?1 instances
UPDATE ${partition_ownership_table}
   SET instance_id = NULL
 WHERE @in_list(instance_id, ?1, text)
