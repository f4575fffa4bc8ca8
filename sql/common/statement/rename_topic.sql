-- ?1 former name of the projection  ?2 new name
UPDATE ${read_model_topics_table} SET topic = ?2::text WHERE topic = ?1::text
