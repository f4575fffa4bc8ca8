-- Deletes the memberships of these instances.
-- ?1 instances
DELETE FROM ${partition_members_table}
 WHERE @in_list(instance_id, ?1, text)
