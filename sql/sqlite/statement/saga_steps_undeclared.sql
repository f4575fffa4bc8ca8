-- Finds an undeclared step that a saga still needs: one that awaits a reply or,
-- in a running saga, may need compensation. Only waiting sagas have a step
-- deadline, so finished sagas are not read.
-- ?1 saga type  ?2 declared steps  ?3 those with a compensation
-- Gives: saga id, step, state, for the first such saga; or no row.
SELECT s.saga_id, s.step_name, s.state
  FROM ${saga_deadlines_table} AS d
 CROSS JOIN ${saga_steps_table} AS s
 WHERE d.saga_type = ?1 AND d.name = 'moontide:step'
   AND s.instance_id = d.instance_id
   AND (s.state IN ('COMPENSATING', 'STUCK')
            AND s.step_name NOT IN (SELECT value FROM json_each(?3))
        OR s.state NOT IN ('COMPENSATING', 'STUCK')
            AND s.step_name NOT IN (SELECT value FROM json_each(?2)))
   AND (s.state IN ('SENT', 'OVERDUE', 'COMPENSATING', 'STUCK')
        OR (s.state IN ('SUCCEEDED', 'TIMED_OUT')
            AND EXISTS (SELECT 1
                          FROM ${saga_instances_table} AS i
                         WHERE i.id = s.instance_id
                           AND i.completed_at IS NULL)))
 ORDER BY s.saga_id, s.step_no, s.round
 LIMIT 1
