-- Locks the given instances that have expired. It skips locked rows, which may
-- be receiving a heartbeat.
-- ?1 instances
-- Gives: instance.
SELECT STRAIGHT_JOIN i.instance_id
  FROM JSON_TABLE(?1, '$[*]' COLUMNS (
           id @text_column
               PATH '$')) AS these
  JOIN ${partition_instances_table} AS i
    ON i.instance_id = these.id
 WHERE i.expires_at <= UTC_TIMESTAMP(6)
    OR TIMESTAMPDIFF(MICROSECOND, i.last_heartbeat, i.expires_at)
       < TIMESTAMPDIFF(MICROSECOND, UTC_TIMESTAMP(6), i.last_heartbeat)
   @skip_locked_of(i)
