-- Draws positions. The counter row stays locked until the transaction ends.
-- Other topics substitute their own counter table.
-- ?1 how many
-- Gives ascending ranges of positions: first position, length.
UPDATE ${event_store_global_position_table}
   SET val = val + ?1
 WHERE id = 1
RETURNING val - ?1 + 1, ?1
