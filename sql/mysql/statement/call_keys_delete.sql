-- ?1 delivery ids
DELETE k
  FROM JSON_TABLE(?1, '$[*]' COLUMNS (id @uuid_column PATH '$')) AS completed
  STRAIGHT_JOIN ${call_keys_table} AS k FORCE INDEX (PRIMARY)
    ON k.delivery_id = completed.id
