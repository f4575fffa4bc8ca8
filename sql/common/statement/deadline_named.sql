-- Counts the deadlines with one name that will still be fired.
-- ?1 saga type  ?2 name
SELECT COUNT(*)
  FROM ${saga_deadlines_table}
 WHERE saga_type = ?1::text AND name = ?2::text AND next_retry_at IS NOT NULL
