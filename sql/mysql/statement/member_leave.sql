-- Deletes the memberships of these instances.
-- ?1 instances
DELETE m FROM JSON_TABLE(?1, '$[*]' COLUMNS (
           id @text_column
               PATH '$')) AS these
  STRAIGHT_JOIN ${partition_members_table} AS m
    ON m.instance_id = these.id
