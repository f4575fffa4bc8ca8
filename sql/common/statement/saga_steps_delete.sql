-- Deletes the history of sagas that are deleted.
-- ?1 ids of their rows
DELETE FROM ${saga_steps_table}
 WHERE @in_list(instance_id, ?1, uuid)
