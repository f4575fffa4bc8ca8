-- Loads associations. A row whose saga was deleted is left out.
-- ?1 saga type  ?2 name  ?3 values
SELECT a.value, a.saga_id, a.released, a.since_source, a.since_position,
       CASE WHEN s.completed_at IS NULL THEN 0 ELSE 1 END
  FROM ${saga_associations_table} AS a
  JOIN ${saga_instances_table} AS s ON s.id = a.instance_id
 WHERE a.saga_type = ?1::text AND a.name = ?2::text AND @in_list(a.value, ?3, text)
