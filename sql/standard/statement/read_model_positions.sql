UPDATE ${read_model_capture_positions_table} SET val = val + ?2 WHERE topic = ?1;
SELECT val - ?2 + 1 FROM ${read_model_capture_positions_table} WHERE topic = ?1
