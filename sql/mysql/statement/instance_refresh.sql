-- The heartbeat of some instances, which extends their lifetime.
-- ?1 instances  ?2 lifetime in microseconds
UPDATE JSON_TABLE(?1, '$[*]' COLUMNS (
           id @text_column
               PATH '$')) AS these
  STRAIGHT_JOIN ${partition_instances_table} AS i
    ON i.instance_id = these.id
   SET i.last_heartbeat = UTC_TIMESTAMP(6),
       i.expires_at = UTC_TIMESTAMP(6) + INTERVAL ?2 MICROSECOND
