-- The successor of a renamed or unsubscribed projection.
-- ?1 id of the record
SELECT read_model_key FROM ${read_model_epochs_table} WHERE projection = ?1::text
