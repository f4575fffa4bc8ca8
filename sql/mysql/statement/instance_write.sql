-- Writes an instance's row. An instance that was presumed dead has lost its
-- row, and this recreates it.
-- ?1 instance  ?2 name of its host or NULL  ?3 lifetime in microseconds
-- ?4 its schema version
INSERT INTO ${partition_instances_table}
       (instance_id, host_name, started_at, last_heartbeat, expires_at, schema_version)
VALUES (?1, ?2, UTC_TIMESTAMP(6), UTC_TIMESTAMP(6),
        UTC_TIMESTAMP(6) + INTERVAL ?3 MICROSECOND, ?4)
    ON DUPLICATE KEY UPDATE
       last_heartbeat = VALUES(last_heartbeat), expires_at = VALUES(expires_at)
