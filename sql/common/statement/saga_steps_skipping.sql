-- Counts the sagas that await the reply to one step and have not run another.
-- Only waiting sagas have a step deadline, so finished sagas are not read.
-- ?1 saga type  ?2 the awaited step  ?3 the other step
-- Gives: the count and the first saga id.
SELECT count(*), min(d.saga_id)
  FROM ${saga_deadlines_table} AS d
 WHERE d.saga_type = ?1::text AND d.name = 'moontide:step'
   AND 1 = (SELECT max(CASE WHEN s.step_name = ?3::text THEN 2
                            WHEN s.step_name = ?2::text AND s.state IN ('SENT', 'OVERDUE') THEN 1
                            ELSE 0 END)
              FROM ${saga_steps_table} AS s
             WHERE s.instance_id = d.instance_id)
