-- Draws positions from a counter that the transaction has locked and read.
-- not for: postgres
-- ?1 how many  ?2 the value that was read
UPDATE ${event_store_global_position_table}
   SET val = val + ?1::bigint
 WHERE id = 1 AND val = ?2::bigint
