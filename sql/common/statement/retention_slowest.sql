-- The lowest checkpoint of a topic's consumers, or NULL if it has none. A
-- checkpoint without a position counts as 0.
-- ?1 topic
SELECT min(coalesce(position, 0))
  FROM ${consumer_checkpoints_table}
 WHERE source_name = ?1::text
