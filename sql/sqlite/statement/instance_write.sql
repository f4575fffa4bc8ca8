-- Writes an instance's row. An instance that was presumed dead has lost its
-- row, and this recreates it.
-- ?1 instance  ?2 name of its host or NULL  ?3 lifetime in microseconds
-- ?4 its schema version
INSERT INTO ${partition_instances_table}
       (instance_id, host_name, started_at, last_heartbeat, expires_at, schema_version)
VALUES (?1, ?2, @now, @now,
        strftime('%Y-%m-%dT%H:%M:%f000Z', 'now',
               (?3 / 1000000.0) || ' seconds'), ?4)
    ON CONFLICT (instance_id) DO UPDATE
   SET last_heartbeat = excluded.last_heartbeat,
       expires_at = excluded.expires_at
