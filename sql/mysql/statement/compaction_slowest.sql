-- The consumer with the lowest checkpoint in a topic; no position counts as 0.
-- Checkpoints are looked up by consumer, because there are few consumers.
-- ?1 topic, with the prefix read-model:
SELECT c.consumer_type, c.consumer_name, min(coalesce(k.position, 0))
  FROM ${consumers_table} AS c
  STRAIGHT_JOIN ${consumer_checkpoints_table} AS k FORCE INDEX (PRIMARY)
    ON k.consumer_id = c.id AND k.source_name = ?1
 GROUP BY c.consumer_type, c.consumer_name
 ORDER BY 3, 1, 2
 LIMIT 1
