-- Deletes the rounds of sagas.
-- ?1 instance ids
DELETE r
  FROM JSON_TABLE(?1, '$[*]' COLUMNS (id @uuid_column PATH '$')) AS deleted
  STRAIGHT_JOIN ${saga_rounds_table} AS r ON r.instance_id = deleted.id
