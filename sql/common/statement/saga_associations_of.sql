-- The associations of one saga.
-- ?1 instance id  ?2 limit
SELECT name, value, released FROM ${saga_associations_table}
 WHERE instance_id = ?1::text::uuid
 ORDER BY name, value
 LIMIT ?2::bigint
