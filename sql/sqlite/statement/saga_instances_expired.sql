-- Sagas that completed before a given time, oldest first. It skips sagas that
-- still await a reply.
-- ?1 completed before  ?2 limit
-- Gives: id, saga type, saga id, version, number of steps.
SELECT s.id, s.saga_type, s.saga_id, s.version,
       (SELECT count(*) FROM ${saga_steps_table} AS n WHERE n.instance_id = s.id)
  FROM ${saga_instances_table} AS s
 WHERE s.completed_at < ?1
   AND NOT EXISTS (SELECT 1 FROM ${saga_steps_table} AS p
                    WHERE p.instance_id = s.id
                      AND p.deadline_at IS NOT NULL)
 ORDER BY s.completed_at
 LIMIT ?2
