-- Moves the associations of a renamed saga.
-- ?1 its former name  ?2 its new name
UPDATE ${saga_associations_table} SET saga_type = ?2::text WHERE saga_type = ?1::text
