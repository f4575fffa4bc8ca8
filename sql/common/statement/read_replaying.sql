-- One of the projections that is being replayed in place.
-- ?1 projections
SELECT c.consumer_name FROM ${consumers_table} c
  JOIN ${consumer_checkpoints_table} k ON k.consumer_id = c.id
 WHERE c.consumer_type = 'projection' AND @in_list(c.consumer_name, ?1, text)
   AND k.replay_through IS NOT NULL
 LIMIT 1
