-- Locks a saga for an operator's order. A batch that has read it must repeat.
-- ?1 saga type  ?2 saga id
UPDATE ${saga_instances_table}
   SET version = version + 1
 WHERE saga_type = ?1::text AND saga_id = ?2::text
