-- Like sagas_list, for the sagas that have an open problem. As a statement of
-- its own, it starts at the index of open problems and reads no other saga.
SELECT i.id, i.saga_type, i.saga_id, i.version, i.completed_at,
       CASE WHEN i.completed_at IS NOT NULL THEN
         (SELECT CASE max(CASE WHEN o.state IN ('COMPENSATING', 'STUCK', 'COMPENSATED') THEN 2
                               WHEN o.state IN ('FAILED', 'TIMED_OUT') THEN 1 ELSE 0 END)
                 WHEN 2 THEN 'compensated' WHEN 1 THEN 'cancelled' ELSE 'completed' END
            FROM ${saga_steps_table} AS o
           WHERE o.instance_id = i.id AND (o.round = 1 OR o.sends > 0)) END,
       (SELECT min(p.step_name) FROM ${saga_steps_table} AS p
         WHERE p.instance_id = i.id
           AND p.state IN ('SENT', 'OVERDUE', 'COMPENSATING', 'STUCK')),
       (SELECT min(p.state) FROM ${saga_steps_table} AS p
         WHERE p.instance_id = i.id
           AND p.state IN ('SENT', 'OVERDUE', 'COMPENSATING', 'STUCK')),
       (SELECT count(*) FROM ${saga_steps_table} AS p WHERE p.instance_id = i.id)
  FROM ${saga_instances_table} AS i
 WHERE i.id IN (SELECT r.instance_id FROM ${saga_rounds_table} AS r
                 WHERE r.problem IS NOT NULL AND r.resolved_at IS NULL)
   AND (?1::text IS NULL OR i.saga_type = ?1::text)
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
   AND (?11::text IS NULL OR i.saga_type > ?11::text
        OR (i.saga_type = ?11::text AND i.saga_id > ?12::text))
 ORDER BY i.saga_type, i.saga_id
 LIMIT ?10::bigint
