-- The other scripts that hosts run, and their latest confirmation.
-- ?1 version  ?2 the time before which a host counts as stopped
SELECT version, MAX(seen_at)
  FROM ${script_versions_table}
 WHERE outcome = 'LIVE' AND version <> ?1::text AND seen_at > ?2::timestamptz
 GROUP BY version
