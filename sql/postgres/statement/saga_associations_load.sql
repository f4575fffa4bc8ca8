-- Loads associations. A row whose saga was deleted is left out. Each is looked
-- up by the whole key, because before the tables are analyzed the server would
-- scan all rows of the name.
-- ?1 saga type  ?2 name  ?3 values
SELECT a.value, a.saga_id, a.released, a.since_source, a.since_position,
       CASE WHEN s.completed_at IS NULL THEN 0 ELSE 1 END
  FROM unnest(?3::text[]) AS wanted (value)
 CROSS JOIN LATERAL (
       SELECT * FROM ${saga_associations_table} AS i
        WHERE i.saga_type = ?1::text AND i.name = ?2::text AND i.value = wanted.value
       OFFSET 0) AS a
 CROSS JOIN LATERAL (
       SELECT i.completed_at FROM ${saga_instances_table} AS i WHERE i.id = a.instance_id
       OFFSET 0) AS s
