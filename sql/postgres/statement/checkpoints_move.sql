-- Moves checkpoints of several consumers, each from the position that the host
-- expects. It locks them in the order of the list. The caller checks that every
-- row has moved, and runs checkpoints_verify next.
-- ?1 the moves as JSON (engine/rows/checkpoint_moves.h)  ?2 source
-- ?3 new position
UPDATE ${consumer_checkpoints_table} AS k
   SET position = ?3::bigint
  FROM @moves(?1) AS m
 WHERE k.consumer_id = m.id AND k.source_name = ?2::text
   AND k.partition_no = m.part AND coalesce(k.position, -1) = m.former
