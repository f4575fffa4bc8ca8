-- Frees all leases of these instances.
-- ?1 instances
UPDATE JSON_TABLE(?1, '$[*]' COLUMNS (
           id @text_column
               PATH '$')) AS these
  STRAIGHT_JOIN ${partition_ownership_table} AS o
    ON o.instance_id = these.id
   SET o.instance_id = NULL
