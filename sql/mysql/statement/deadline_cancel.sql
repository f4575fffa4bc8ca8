-- Cancels one deadline of each listed saga; the two lists are parallel. The
-- index is forced, because for a seemingly empty table the optimizer would scan
-- it and wait for other hosts' rows.
-- ?1 saga type  ?2 saga ids  ?3 names
DELETE d
  FROM @numbered(?2, id, text) AS s
  STRAIGHT_JOIN @numbered(?3, id, text) AS n
    ON n.place = s.place
  STRAIGHT_JOIN ${saga_deadlines_table} AS d
       FORCE INDEX (uq_${saga_deadlines_table})
    ON d.saga_type = ?1 AND d.saga_id = s.id AND d.name = n.id
