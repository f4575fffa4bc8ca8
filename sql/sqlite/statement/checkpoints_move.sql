-- Moves checkpoints of several consumers, each from the position that the host
-- expects. It locks them in the order of the list. The caller checks that every
-- row has moved, and runs checkpoints_verify next.
-- ?1 the moves as JSON (engine/rows/checkpoint_moves.h)  ?2 source
-- ?3 new position
UPDATE ${consumer_checkpoints_table}
   SET position = ?3
 WHERE (consumer_id, source_name, partition_no) IN (
       SELECT k.consumer_id, k.source_name, k.partition_no
         FROM @moves(?1) AS m
        CROSS JOIN ${consumer_checkpoints_table} AS k
        WHERE k.consumer_id = m.id AND k.source_name = ?2
          AND k.partition_no = m.part AND coalesce(k.position, -1) = m.former)
