-- An association name that active sagas use and the script does not declare.
-- ?1 saga type  ?2 declared names
SELECT a.name, a.saga_id
  FROM ${saga_associations_table} AS a
  JOIN ${saga_instances_table} AS s ON s.id = a.instance_id
 WHERE a.saga_type = ?1::text AND a.released = 0 AND s.completed_at IS NULL
   AND NOT (@in_list(a.name, ?2, text))
 LIMIT 1
