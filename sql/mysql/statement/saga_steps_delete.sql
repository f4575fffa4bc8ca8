-- Deletes the history of sagas that are deleted.
-- ?1 ids of their rows
DELETE p
  FROM JSON_TABLE(?1, '$[*]' COLUMNS (
           id @uuid_column
               PATH '$')) AS gone
  STRAIGHT_JOIN ${saga_steps_table} AS p ON p.instance_id = gone.id
