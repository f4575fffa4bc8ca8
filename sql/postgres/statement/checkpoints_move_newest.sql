-- Like checkpoints_move, for a table with many dead row versions. It reads the
-- index backward and stops at the live version, which is usually the last one.
-- With = in place of BETWEEN, the planner would drop the order. On a small
-- table, this statement is slower than checkpoints_move.
-- not for: sqlite mysql
-- ?1 the moves as JSON (engine/rows/checkpoint_moves.h)  ?2 source
-- ?3 new position
UPDATE ${consumer_checkpoints_table} AS k
   SET position = ?3::bigint
  FROM @moves(?1) AS m,
       LATERAL (SELECT ctid FROM ${consumer_checkpoints_table}
                 WHERE consumer_id = m.id AND source_name = ?2::text
                   AND partition_no BETWEEN m.part AND m.part
                 ORDER BY partition_no DESC LIMIT 1) AS live
 WHERE k.ctid = live.ctid AND coalesce(k.position, -1) = m.former
