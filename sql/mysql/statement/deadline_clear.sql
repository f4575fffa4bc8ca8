-- Cancels all deadlines of some sagas. The index is forced, because for a
-- seemingly empty table the optimizer would scan it and wait for other hosts'
-- rows.
-- ?1 saga type  ?2 saga ids
DELETE d
  FROM JSON_TABLE(?2, '$[*]' COLUMNS (
           id @text_column
               PATH '$')) AS gone
  STRAIGHT_JOIN ${saga_deadlines_table} AS d
       FORCE INDEX (uq_${saga_deadlines_table})
    ON d.saga_type = ?1 AND d.saga_id = gone.id
