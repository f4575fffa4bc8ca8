-- not for: postgres
-- ?1 topic
DELETE FROM ${read_model_capture_positions_table} WHERE topic = ?1
