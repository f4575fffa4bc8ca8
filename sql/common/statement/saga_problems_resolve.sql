-- Resolves the open problems of a saga.
-- ?1 instance id  ?2 time  ?3 note
UPDATE ${saga_rounds_table} SET resolved_at = ?2::timestamptz, note = ?3::text
 WHERE instance_id = ?1::uuid AND problem IS NOT NULL AND resolved_at IS NULL
