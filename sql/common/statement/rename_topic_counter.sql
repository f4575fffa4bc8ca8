-- not for: postgres
-- ?1 former name of the projection  ?2 new name
UPDATE ${read_model_capture_positions_table} SET topic = ?2 WHERE topic = ?1
