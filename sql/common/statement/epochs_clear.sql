-- ?1 projection
DELETE FROM ${read_model_epochs_table} WHERE projection = ?1::text
