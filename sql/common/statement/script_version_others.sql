-- The other scripts that hosts run.
-- ?1 version  ?2 the time before which a host counts as stopped
SELECT DISTINCT version
  FROM ${script_versions_table}
 WHERE outcome = 'LIVE' AND version <> ?1::text AND seen_at > ?2::timestamptz
