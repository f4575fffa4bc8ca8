-- The running hosts.
-- ?1 the time before which a host counts as stopped
SELECT host_id::text
  FROM ${script_versions_table}
 WHERE outcome = 'LIVE' AND seen_at > ?1::timestamptz
