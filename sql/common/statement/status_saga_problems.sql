-- Counts the sagas that have an open problem, with one saga id as an example.
SELECT s.saga_type, count(DISTINCT s.instance_id), min(s.saga_id)
  FROM ${saga_rounds_table} AS r
  JOIN ${saga_steps_table} AS s ON s.instance_id = r.instance_id
 WHERE r.problem IS NOT NULL AND r.resolved_at IS NULL
 GROUP BY s.saga_type
 ORDER BY s.saga_type
