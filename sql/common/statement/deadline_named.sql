-- Counts the deadlines with one name that will still be fired.
-- ?1 saga type  ?2 name  ?3 pattern of further names, or NULL
SELECT COUNT(*)
  FROM ${saga_deadlines_table}
 WHERE saga_type = ?1::text AND next_retry_at IS NOT NULL
   AND (name = ?2::text OR name LIKE ?3::text ESCAPE '!')
