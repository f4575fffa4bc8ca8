-- Deletes the associations of sagas.
-- ?1 instance ids
DELETE a
  FROM JSON_TABLE(?1, '$[*]' COLUMNS (id @uuid_column PATH '$')) AS deleted
  STRAIGHT_JOIN ${saga_associations_table} AS a
       FORCE INDEX (idx_${saga_associations_table}_instance)
    ON a.instance_id = deleted.id
