-- Deletes instances.
-- ?1 instances
DELETE i FROM JSON_TABLE(?1, '$[*]' COLUMNS (
           id @text_column
               PATH '$')) AS these
  STRAIGHT_JOIN ${partition_instances_table} AS i
    ON i.instance_id = these.id
