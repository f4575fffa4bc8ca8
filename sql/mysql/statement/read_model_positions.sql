-- Draws positions for a projection's topic, as append_positions does. The
-- counter row stays locked until the transaction ends.
-- not for: postgres
-- ?1 topic  ?2 how many
-- Gives the first of them.
INSERT INTO ${read_model_capture_positions_table} (topic, val)
SELECT c.topic, c.val
  FROM ${read_model_capture_positions_table} AS c
 WHERE c.topic = ?1
   FOR UPDATE
    ON DUPLICATE KEY UPDATE
       val = ${read_model_capture_positions_table}.val + ?2
RETURNING val - ?2 + 1
