-- Moves the deadlines of a renamed saga.
-- ?1 its former name  ?2 its new name
UPDATE ${saga_deadlines_table} SET saga_type = ?2::text WHERE saga_type = ?1::text
