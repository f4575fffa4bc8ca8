-- Deletes the epochs of deleted read models. A row written by another program
-- has none.
-- ?1 projection  ?2 keys
DELETE e
  FROM JSON_TABLE(?2, '$[*]' COLUMNS (
           id @text_column
               PATH '$')) AS gone
  STRAIGHT_JOIN ${read_model_epochs_table} AS e FORCE INDEX (PRIMARY)
    ON e.projection = ?1 AND e.read_model_key = gone.id
