-- Loads associations. A row whose saga was deleted is left out.
-- ?1 saga type  ?2 name  ?3 values
SELECT a.value, a.saga_id, a.released, a.since_source, a.since_position,
       CASE WHEN s.completed_at IS NULL THEN 0 ELSE 1 END
  FROM JSON_TABLE(?3, '$[*]' COLUMNS (v @text_column PATH '$')) AS wanted
  STRAIGHT_JOIN ${saga_associations_table} AS a FORCE INDEX (PRIMARY)
    ON a.saga_type = ?1 AND a.name = ?2 AND a.value = wanted.v
  STRAIGHT_JOIN ${saga_instances_table} AS s ON s.id = a.instance_id
