-- Locks sagas that completed before a given time, oldest first. It skips sagas that
-- await a reply or have an open problem, and leaves locked rows for the next run.
-- Counting forces a lookup for each saga, in place of a scan of all steps.
-- ?1 completed before  ?2 limit
-- Gives: id, saga type, saga id, version.
SELECT s.id, s.saga_type, s.saga_id, s.version
  FROM ${saga_instances_table} AS s
 WHERE s.completed_at < ?1::timestamptz
   AND (SELECT count(*) FROM ${saga_rounds_table} AS r
         WHERE r.instance_id = s.id
           AND r.problem IS NOT NULL AND r.resolved_at IS NULL) = 0
   AND (SELECT count(*) FROM ${saga_steps_table} AS p
         WHERE p.instance_id = s.id AND p.deadline_at IS NOT NULL) = 0
 ORDER BY s.completed_at
 LIMIT ?2::bigint
   @for_update_skip_locked
