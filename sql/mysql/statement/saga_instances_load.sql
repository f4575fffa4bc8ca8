-- Loads sagas by their ids.
-- ?1 saga type  ?2 saga ids
-- Gives: index of the id in the array (from 0), id, version, completed_at,
-- state, revision.
SELECT wanted.place - 1, s.id, s.version, s.completed_at, s.state_json, s.revision
  FROM JSON_TABLE(?2, '$[*]' COLUMNS (
           place FOR ORDINALITY,
           id @text_column
               PATH '$')) AS wanted
  STRAIGHT_JOIN ${saga_instances_table} AS s
    ON s.saga_type = ?1 AND s.saga_id = wanted.id
