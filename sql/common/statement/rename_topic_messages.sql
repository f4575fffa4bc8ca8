-- ?1 former name of the projection  ?2 new name
UPDATE ${read_model_capture_records_table} SET topic = ?2::text, read_model_type = ?2::text
 WHERE topic = ?1::text
