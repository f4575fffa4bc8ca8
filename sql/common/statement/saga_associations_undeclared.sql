-- An association name that active sagas use and the script does not declare,
-- or an association that still has the former name of a renamed saga.
-- ?1 saga type  ?2 declared names
SELECT a.name, a.saga_id, a.saga_type
  FROM ${saga_associations_table} AS a
  JOIN ${saga_instances_table} AS s ON s.id = a.instance_id
 WHERE s.saga_type = ?1::text
   AND (a.saga_type <> ?1::text
        OR a.released = 0 AND s.completed_at IS NULL AND NOT (@in_list(a.name, ?2, text)))
 LIMIT 1
