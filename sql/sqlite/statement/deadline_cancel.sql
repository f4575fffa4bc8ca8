-- Cancels one deadline of each listed saga; the two lists are parallel.
-- ?1 saga type  ?2 saga ids  ?3 names
DELETE FROM ${saga_deadlines_table}
 WHERE saga_type = ?1
   AND (saga_id, name) IN (SELECT a, b FROM @pairs(?2, ?3))
