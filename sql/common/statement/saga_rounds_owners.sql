-- A page of rounds, for finding those whose saga an earlier release has deleted.
-- ?1 after this instance id  ?2 limit
-- Gives: instance id, and the number of its steps.
SELECT r.instance_id,
       (SELECT count(*) FROM ${saga_steps_table} AS s WHERE s.instance_id = r.instance_id)
  FROM ${saga_rounds_table} AS r
 WHERE r.instance_id > ?1::uuid
 ORDER BY r.instance_id
 LIMIT ?2::bigint
