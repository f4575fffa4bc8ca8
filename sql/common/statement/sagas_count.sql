-- Counts the sagas that sagas_list would list.
-- ?1 saga type  ?2 saga id  ?3 whether it is active  ?4, ?5 a step has one of
-- these states  ?6 outcome  ?7 text  ?8 lowest row id  ?9 row id limit
-- (each NULL: any)
SELECT count(*)
  FROM ${saga_instances_table} AS i
 WHERE (?1::text IS NULL OR i.saga_type = ?1::text)
   AND (?2::text IS NULL OR i.saga_id = ?2::text)
   AND (?3::boolean IS NULL OR (i.completed_at IS NULL) = ?3::boolean)
   AND (?4::text IS NULL OR i.id IN (
        SELECT s.instance_id FROM ${saga_steps_table} AS s
         WHERE s.state IN ('OVERDUE', 'STUCK') AND s.state IN (?4::text, ?5::text)))
   AND (?6::text IS NULL OR ?6::text = CASE WHEN i.completed_at IS NOT NULL THEN
         (SELECT CASE max(CASE WHEN o.state IN ('COMPENSATING', 'STUCK', 'COMPENSATED') THEN 2
                               WHEN o.state IN ('FAILED', 'TIMED_OUT') THEN 1 ELSE 0 END)
                 WHEN 2 THEN 'compensated' WHEN 1 THEN 'cancelled' ELSE 'completed' END
            FROM ${saga_steps_table} AS o
           WHERE o.instance_id = i.id AND (o.round = 1 OR o.sends > 0)) END)
   AND (?7::text IS NULL OR @contains(i.saga_id, ?7) OR @contains(i.state_json, ?7))
   AND (?8::text IS NULL OR i.id >= ?8::text::uuid)
   AND (?9::text IS NULL OR i.id < ?9::text::uuid)
