-- Deletes the epochs of deleted read models. A row written by another program
-- has none.
-- ?1 projection  ?2 keys
DELETE FROM ${read_model_epochs_table}
 WHERE projection = ?1
   AND read_model_key IN (SELECT value FROM json_each(?2))
