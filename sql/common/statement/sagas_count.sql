-- Counts the matching sagas.
-- ?1 saga type  ?2 saga id  ?3 whether it is active (each NULL: any)
SELECT count(*)
  FROM ${saga_instances_table}
 WHERE (?1::text IS NULL OR saga_type = ?1::text)
   AND (?2::text IS NULL OR saga_id = ?2::text)
   AND (?3::boolean IS NULL OR (completed_at IS NULL) = ?3::boolean)
