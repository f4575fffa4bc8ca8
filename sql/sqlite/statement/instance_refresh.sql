-- The heartbeat of some instances, which extends their lifetime.
-- ?1 instances  ?2 lifetime in microseconds
UPDATE ${partition_instances_table}
   SET last_heartbeat = @now,
       expires_at = strftime('%Y-%m-%dT%H:%M:%f000Z', 'now',
               (?2 / 1000000.0) || ' seconds')
 WHERE instance_id IN (SELECT value FROM json_each(?1))
