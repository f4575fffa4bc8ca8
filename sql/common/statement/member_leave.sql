-- Some instances run nothing any more.
-- ?1 instances
DELETE FROM ${partition_members_table}
 WHERE @in_list(instance_id, ?1, text)
