-- Moves checkpoints of several consumers, each from the position that the host
-- expects. It locks them in the order of the list. The caller checks that every
-- row has moved, and runs checkpoints_verify next.
-- The join locks a consumer's row before its checkpoints, as operators do.
-- ?1 the moves as JSON (engine/rows/checkpoint_moves.h)  ?2 source
-- ?3 new position
UPDATE @moves(?1) AS m
  STRAIGHT_JOIN ${consumers_table} AS c FORCE INDEX (PRIMARY) ON c.id = m.id
  STRAIGHT_JOIN ${consumer_checkpoints_table} AS k FORCE INDEX (PRIMARY)
    ON k.consumer_id = c.id AND k.source_name = ?2 AND k.partition_no = m.part
   SET k.position = ?3
 WHERE coalesce(k.position, -1) = m.former
