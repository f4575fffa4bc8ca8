-- Loads sagas by their ids. Each is looked up by the whole key, because before
-- the table is analyzed the server would scan all rows of the type.
-- ?1 saga type  ?2 saga ids
-- Gives: index of the id in the array (from 0), id, version, completed_at,
-- state, revision.
SELECT wanted.n - 1, s.id, s.version, s.completed_at, s.state_json, s.revision
  FROM unnest(@opaque(?2, text[])) WITH ORDINALITY AS wanted (id, n)
 CROSS JOIN LATERAL (
       SELECT i.id, i.version, i.completed_at, i.state_json, i.revision
         FROM ${saga_instances_table} AS i
        WHERE i.saga_type = ?1::text
          AND i.saga_id = wanted.id
       OFFSET 0) AS s
