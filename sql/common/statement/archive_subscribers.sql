-- The subscribers of the event store. Gives: id, name, the lowest checkpoint,
-- whether it is being rebuilt, and whether it is halted before its first event.
SELECT c.id::text, c.consumer_name, min(coalesce(k.position, 0)),
       CASE WHEN max(k.replay_through) IS NULL THEN 0 ELSE 1 END::bigint,
       CASE WHEN c.halt_reason = 'MISSING_HISTORY' AND max(k.position) IS NULL
            THEN 1 ELSE 0 END::bigint
  FROM ${consumers_table} AS c
  JOIN ${consumer_checkpoints_table} AS k ON k.consumer_id = c.id
 WHERE k.source_name = 'event-store'
 GROUP BY c.id, c.consumer_name, c.halt_reason
 ORDER BY c.consumer_name
