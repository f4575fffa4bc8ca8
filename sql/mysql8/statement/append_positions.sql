-- MySQL has no RETURNING. The driver returns the argument of LAST_INSERT_ID, the
-- first position, as the only column.
-- ?1 how many
UPDATE ${event_store_global_position_table}
   SET val = LAST_INSERT_ID(val + 1) - 1 + ?1
 WHERE id = 1
