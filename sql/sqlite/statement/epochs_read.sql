-- The epoch in which each read model was built.
-- ?1 projection  ?2 keys
-- Gives: index of the key in the array (from 0), epoch. CROSS fixes the join
-- order, so each key is an index lookup.
SELECT wanted.key, e.epoch
  FROM json_each(?2) AS wanted
 CROSS JOIN ${read_model_epochs_table} AS e
 WHERE e.projection = ?1 AND e.read_model_key = wanted.value
