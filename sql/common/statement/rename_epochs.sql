-- ?1 former name of the projection  ?2 new name
UPDATE ${read_model_epochs_table} SET projection = ?2::text WHERE projection = ?1::text
