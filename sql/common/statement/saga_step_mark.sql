-- Marks the awaited step of a saga that an operator cancels.
-- ?1 id
UPDATE ${saga_steps_table} SET cancel_requested = 1 WHERE id = ?1::text::uuid
