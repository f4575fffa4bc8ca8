-- Create the missing tables, columns and indexes.
-- migration_ddl.c derives that DDL from the schema scripts. These are the
-- statements of the runner itself.

-- statement: hosts
-- The latest sign of life of each running worker and host.
-- ?1 now  ?2 the time before which a host counts as stopped
SELECT host_name, last_heartbeat FROM ${partition_instances_table} WHERE expires_at > ?1::timestamptz
 UNION ALL
SELECT host_name, seen_at FROM ${script_versions_table}
 WHERE outcome = 'LIVE' AND seen_at > ?2::timestamptz

-- statement: saga_tables
-- The own table of each saga, which a remark may follow.
SELECT declaration_fingerprint FROM ${consumers_table}
 WHERE consumer_type = 'saga' AND declaration_fingerprint IS NOT NULL

-- statement: record
-- ?1 the last completed step, or NULL at the end  ?2 the progress of the next one
UPDATE ${schema_version_table} SET migration_step = ?1::bigint, migration_key = ?2::text WHERE id = 1
