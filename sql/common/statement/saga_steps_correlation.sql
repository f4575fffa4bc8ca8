-- The correlation ids of a saga's commands that are still in the outbox. One that is no
-- UUID is in the metadata. The host reads that, because PostgreSQL refuses some valid JSON.
-- ?1 saga type  ?2 saga id
SELECT @as_text(o.correlation_id), o.metadata
  FROM ${saga_instances_table} AS i
  JOIN ${saga_steps_table} AS s ON s.instance_id = i.id
  JOIN ${outbox_table} AS o ON o.event_id = s.command_id
 WHERE i.saga_type = ?1::text AND i.saga_id = ?2::text
 ORDER BY s.step_no, s.round
