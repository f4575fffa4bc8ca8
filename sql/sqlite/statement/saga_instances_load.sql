-- Loads sagas by their ids. CROSS fixes the join order, so each id is an index
-- lookup.
-- ?1 saga type  ?2 saga ids
-- Gives: index of the id in the array (from 0), id, version, completed_at,
-- state, revision.
SELECT wanted.key, s.id, s.version, s.completed_at, s.state_json, s.revision
  FROM json_each(?2) AS wanted
 CROSS JOIN ${saga_instances_table} AS s
 WHERE s.saga_type = ?1 AND s.saga_id = wanted.value
