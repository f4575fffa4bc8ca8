-- The epoch in which each read model was built.
-- ?1 projection  ?2 keys
-- Gives: index of the key in the array (from 0), epoch.
SELECT wanted.place - 1, e.epoch
  FROM JSON_TABLE(?2, '$[*]' COLUMNS (
           place FOR ORDINALITY,
           id @text_column
               PATH '$')) AS wanted
  STRAIGHT_JOIN ${read_model_epochs_table} AS e FORCE INDEX (PRIMARY)
    ON e.projection = ?1 AND e.read_model_key = wanted.id
