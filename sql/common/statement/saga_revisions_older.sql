-- Finds the sagas whose state has a lower revision. It reads all sagas of the type.
-- ?1 saga type  ?2 revision  ?3 1 to include completed sagas, or 0
-- Gives: their number, and their lowest revision.
SELECT count(*), min(revision)
  FROM ${saga_instances_table}
 WHERE saga_type = ?1::text AND (completed_at IS NULL OR ?3::bigint = 1)
   AND revision < ?2::bigint
