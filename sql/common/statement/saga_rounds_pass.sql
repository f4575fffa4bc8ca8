-- Moves the open problems of a replaced instance to its successor.
-- ?1 former instance  ?2 new instance
UPDATE ${saga_rounds_table} SET instance_id = ?2::uuid
 WHERE instance_id = ?1::uuid AND problem IS NOT NULL AND resolved_at IS NULL
