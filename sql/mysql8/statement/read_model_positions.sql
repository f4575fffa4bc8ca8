-- See append_positions.sql.
-- ?1 topic  ?2 how many
UPDATE ${read_model_capture_positions_table}
   SET val = LAST_INSERT_ID(val + 1) - 1 + ?2
 WHERE topic = ?1
