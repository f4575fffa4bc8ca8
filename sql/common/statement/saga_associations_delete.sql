-- Deletes the associations of sagas.
-- ?1 instance ids
DELETE FROM ${saga_associations_table} WHERE @in_list(instance_id, ?1, uuid)
