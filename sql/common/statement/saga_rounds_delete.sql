-- Deletes the rounds of sagas.
-- ?1 instance ids
DELETE FROM ${saga_rounds_table} WHERE @in_list(instance_id, ?1, uuid)
