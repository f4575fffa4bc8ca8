-- Draws positions. The counter row stays locked until the transaction ends.
-- Other topics substitute their own counter table.
-- ?1 how many
-- Gives ascending ranges of positions: first position, length. The server has
-- no UPDATE ... RETURNING, so this inserts the existing row
-- again, which updates it. If the row is missing, nothing is inserted.
INSERT INTO ${event_store_global_position_table} (id, val)
SELECT c.id, c.val
  FROM ${event_store_global_position_table} AS c
 WHERE c.id = 1
   FOR UPDATE
    ON DUPLICATE KEY UPDATE
       val = ${event_store_global_position_table}.val + ?1
RETURNING val - ?1 + 1, ?1
