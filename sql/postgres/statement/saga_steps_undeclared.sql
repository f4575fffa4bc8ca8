-- Finds the undeclared steps that sagas still need: those that await a reply or,
-- in a running saga, may need compensation. Only waiting sagas have a step
-- deadline, so finished sagas are not read.
-- ?1 saga type  ?2 declared steps  ?3 those with a compensation
-- Gives: the first saga id, step, state and count, for each step and state.
SELECT min(s.saga_id), s.step_name, s.state, count(*)
  FROM ${saga_deadlines_table} AS d
 CROSS JOIN LATERAL (
       SELECT p.*
         FROM ${saga_steps_table} AS p
        WHERE p.instance_id = d.instance_id
       OFFSET 0) AS s
 WHERE d.saga_type = ?1::text AND d.name = 'moontide:step'
   AND CASE WHEN s.state IN ('COMPENSATING', 'STUCK')
            THEN s.step_name <> ALL (?3::text[])
            ELSE s.step_name <> ALL (?2::text[]) END
   AND (s.state IN ('SENT', 'OVERDUE', 'COMPENSATING', 'STUCK')
        OR (s.state IN ('SUCCEEDED', 'TIMED_OUT')
            AND EXISTS (SELECT 1
                          FROM ${saga_instances_table} AS i
                         WHERE i.id = s.instance_id
                           AND i.completed_at IS NULL)))
 GROUP BY s.step_name, s.state
 ORDER BY min(s.saga_id), min(s.step_no), min(s.round)
