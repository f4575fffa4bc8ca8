-- Deletes stack traces of jobs, deadlines or inbox letters.
-- ?1 ids  ?2 owner
DELETE t
  FROM JSON_TABLE(?1, '$[*]' COLUMNS (id @uuid_column PATH '$')) AS unused
  STRAIGHT_JOIN ${failure_traces_table} AS t FORCE INDEX (PRIMARY)
    ON t.message_position = ?2 AND t.consumer_id = unused.id
