-- Deletes the instances that were copied to another table.
-- ?1 saga type
DELETE FROM ${saga_instances_table} WHERE saga_type = ?1::text
