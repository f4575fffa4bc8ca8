-- Counts the saga steps that need an operator's attention, with one saga id as
-- an example. A row with the count 0 says that the table has any step.
SELECT s.saga_type, s.state, count(*), min(s.saga_id)
  FROM ${saga_steps_table} AS s
 WHERE s.state IN ('OVERDUE', 'STUCK')
 GROUP BY s.saga_type, s.state
 UNION ALL
SELECT f.saga_type, f.state, 0, f.saga_id
  FROM (SELECT saga_type, state, saga_id FROM ${saga_steps_table}
         ORDER BY saga_type, saga_id LIMIT 1) AS f
 ORDER BY 1, 2
