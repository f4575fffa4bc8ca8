-- Deletes fired deadlines. The index is forced, because for a seemingly empty
-- table the optimizer would scan it and wait for other hosts' rows.
-- ?1 ids
DELETE d
  FROM JSON_TABLE(?1, '$[*]' COLUMNS (
           id @uuid_column PATH '$')) AS fired
  STRAIGHT_JOIN ${saga_deadlines_table} AS d FORCE INDEX (PRIMARY)
    ON d.id = fired.id
