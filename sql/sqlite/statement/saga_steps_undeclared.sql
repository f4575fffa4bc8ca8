-- Finds the undeclared steps that sagas still need: those that await a reply or,
-- in a running saga, may need compensation. Only waiting sagas have a step
-- deadline, so finished sagas are not read.
-- ?1 saga type  ?2 declared steps  ?3 those with a compensation
-- Gives: the first saga id, step, state and count, for each step and state.
SELECT min(s.saga_id), s.step_name, s.state, count(*)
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
 GROUP BY s.step_name, s.state
 ORDER BY min(s.saga_id), min(s.step_no), min(s.round)
